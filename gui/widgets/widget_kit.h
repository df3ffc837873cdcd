#pragma once

#include <QList>
#include <QString>
#include <QVariant>
#include <QWidget>

#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"

class QAbstractScrollArea;
class QComboBox;
class QFrame;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QSplitter;
class QToolButton;

/// Creates the widgets that the style sheet knows.
namespace swimscope::gui {

/// Sets a dynamic property that the style sheet matches on, and repolishes the widget.
void setStyleProperty(QWidget& widget, const char* property, const QVariant& value);
/// Sets the label's text and shows the label, or hides the label if `text` is empty.
void setTextOrHide(QLabel& label, const QString& text);

/// Adds a clear button to the field. Qt's built-in clear button is avoided because it searches the
/// desktop's icon themes, which takes 5% of the startup time.
void addClearButton(QLineEdit& field);
/// Creates a widget with an object name, which the style sheet and the tests use to find it.
template <typename Widget>
Widget* makeWidget(QWidget* parent, const QString& objectName) {
    auto* widget = new Widget(parent);
    widget->setObjectName(objectName);
    return widget;
}
QLabel* makeLabel(QWidget* parent, const QString& objectName, FontRole role = FontRole::Body,
                  const char* tone = nullptr);
/// Like makeLabel(), with word wrapping.
QLabel* makeParagraph(QWidget* parent, const QString& objectName, FontRole role = FontRole::Body,
                      const char* tone = nullptr);
QPushButton* makeButton(QWidget* parent, const QString& objectName, const char* kind = nullptr,
                        const QString& iconName = {});
/// Creates a flat, icon-only 24 px button.
QToolButton* makeIconButton(QWidget* parent, const QString& objectName, const QString& iconName);
/// Creates a button for bindButton(). A button with text has an outline.
QToolButton* makeToolButton(QWidget* parent, const QString& objectName, Qt::ToolButtonStyle style);
/// Creates a combo box for node names. It grows as nodes are added, up to a maximum width.
QComboBox* makeNodeComboBox(QWidget* parent, const QString& objectName);
/// Creates the mutually exclusive buttons of a segmented control.
QList<QToolButton*> makeSegmentButtons(QWidget* parent, const QString& objectName, int count);
/// Creates a frame whose background and border come from the style sheet.
QFrame* makePanel(QWidget* parent, const QString& objectName, const char* panel);
QFrame* makeHairline(QWidget* parent);
/// Creates a splitter with a hairline handle, whose children cannot collapse or enlarge the window.
QSplitter* makeSplitter(QWidget* parent, const QString& objectName, Qt::Orientation orientation);

/// Creates a label in the view's viewport that explains why the view is empty.
QLabel* makePlaceholderLabel(QAbstractScrollArea& view, const QString& objectName);
/// Creates a transparent scroll area that scrolls only vertically and does not accept focus. `body`
/// is made transparent too, but a widget that is set later with setWidget() is not.
QScrollArea* makeScrollArea(QWidget* parent, const QString& objectName, QWidget* body = nullptr);
/// Makes the scroll area focusable, so that the user can scroll it with the keyboard even if it
/// contains no focusable widget.
void enableKeyboardScrolling(QScrollArea& scroll);

}  // namespace swimscope::gui
