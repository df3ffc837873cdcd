#pragma once

#include <QEvent>
#include <QList>
#include <QString>
#include <QVariant>
#include <functional>

#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"

class QAbstractScrollArea;
class QAction;
class QComboBox;
class QFrame;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QToolButton;
class QVBoxLayout;
class QWidget;

namespace swimscope::gui {

/// Sets a dynamic property that the style sheet matches on, and repolishes the widget.
void setStyleProperty(QWidget& widget, const char* property, const QVariant& value);
/// Calls `retranslate` now and again whenever the application's language changes.
void onLanguageChange(QWidget& widget, std::function<void()> retranslate);
/// Calls `callback` whenever the widget receives an event of one of the given types.
void onWidgetEvents(QWidget& widget, const QList<QEvent::Type>& types,
                    std::function<void()> callback);
/// Disables the action and shows `reason` as its tooltip and status tip. An empty `reason` enables
/// the action.
void setDisabledReason(QAction& action, const QString& reason);

/// Adds a clear button to the field. Qt's built-in clear button is avoided because it searches the
/// desktop's icon themes, which takes 5% of the startup time.
void addClearButton(QLineEdit& field);
QLabel* makeLabel(QWidget* parent, const QString& objectName, FontRole role = FontRole::Body,
                  const char* tone = nullptr);
QPushButton* makeButton(QWidget* parent, const QString& objectName, const char* kind = nullptr,
                        const QString& iconName = {});
/// Creates a flat, icon-only 24 px button.
QToolButton* makeIconButton(QWidget* parent, const QString& objectName, const QString& iconName);
/// Creates a combo box for node names. It grows as nodes are added, up to a maximum width.
QComboBox* makeNodeComboBox(QWidget* parent, const QString& objectName);
/// Creates the mutually exclusive buttons of a segmented control.
QList<QToolButton*> makeSegmentButtons(QWidget* parent, const QString& objectName, int count);
/// Creates a frame whose background and border come from the style sheet.
QFrame* makePanel(QWidget* parent, const QString& objectName, const char* panel);
QFrame* makeHairline(QWidget* parent);
/// Creates a horizontal or vertical layout without spacing or margins.
QHBoxLayout* makeRowLayout(QWidget* parent);
QVBoxLayout* makeColumnLayout(QWidget* parent);
/// Placeholder for a view without content. It consists of an explanation with the object name
/// `name` + "Empty" and an action button with the object name `buttonName`.
struct EmptyPage {
    QWidget* page;
    QLabel* message;
    QPushButton* button;
};
EmptyPage makeEmptyPage(QWidget* parent, const QString& name, const QString& buttonName,
                        const QString& iconName);
/// Creates a label in the view's viewport that explains why the view is empty.
QLabel* makePlaceholderLabel(QAbstractScrollArea& view, const QString& objectName);
/// Creates a transparent scroll area that scrolls only vertically and does not accept focus. `body`
/// is made transparent too, but a widget that is set later with setWidget() is not.
QScrollArea* makeScrollArea(QWidget* parent, const QString& objectName, QWidget* body = nullptr);
/// Makes the scroll area focusable, so that the user can scroll it with the keyboard even if it
/// contains no focusable widget.
void enableKeyboardScrolling(QScrollArea& scroll);
/// Sets the tab order of all widgets under `root` to their layout order, regardless of creation
/// order.
void setTabOrderFromLayout(QWidget& root);

}  // namespace swimscope::gui
