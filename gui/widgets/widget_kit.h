#pragma once

#include <QBoxLayout>
#include <QEvent>
#include <QList>
#include <QString>
#include <QVariant>
#include <QWidget>
#include <concepts>
#include <functional>
#include <initializer_list>
#include <variant>

#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"

class QAbstractItemView;
class QAbstractScrollArea;
class QAction;
class QComboBox;
class QFrame;
class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QSplitter;
class QToolButton;

namespace swimscope::gui {

/// Sets a dynamic property that the style sheet matches on, and repolishes the widget.
void setStyleProperty(QWidget& widget, const char* property, const QVariant& value);
/// Calls `callback` whenever the widget receives an event of one of the given types.
void onWidgetEvents(QWidget& widget, const QList<QEvent::Type>& types,
                    std::function<void()> callback);
/// Calls `callback` when the user double-clicks a row or presses Enter on the current one. Unlike
/// QAbstractItemView::activated(), it ignores single clicks on every desktop.
void onRowActivated(QAbstractItemView& view, const std::function<void()>& callback);
/// Disables the action and shows `reason` as its tooltip and status tip. An empty `reason` enables
/// the action.
void setDisabledReason(QAction& action, const QString& reason);
/// Like the overload for actions, but uses the accessible description instead of the status tip.
void setDisabledReason(QWidget& widget, const QString& reason);
/// Returns `reason` if `condition` is true, or else an empty string.
QString reasonIf(bool condition, const QString& reason);
/// Returns the first reason that is not empty, or an empty string.
QString firstReason(std::initializer_list<QString> reasons);
/// Makes `action` the default action of `button`, and derives the button's accessible name from it.
void bindButton(QToolButton& button, QAction& action);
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

/// Empty layout items: one that takes the spare space, and one of a fixed size.
struct Stretch {};
struct Spacing {
    int pixels;
};
/// An item of a box layout. The arguments are those of QBoxLayout::addWidget() and addLayout().
struct LayoutItem {
    using Content = std::variant<QWidget*, QLayout*, Stretch, Spacing>;

    template <std::convertible_to<Content> T>
    LayoutItem(T item, int stretchFactor = 0, Qt::Alignment align = {})
        : content(item), stretch(stretchFactor), alignment(align) {}

    Content content;
    int stretch;
    Qt::Alignment alignment;
};
/// Margins and spacing of a layout, in pixels.
struct LayoutMetrics {
    QMargins margins = {};
    int spacing = 0;
};
/// Selects the spacing of the enclosing layout or of the style.
constexpr int kInheritedSpacing = -1;
/// Creates a horizontal or vertical layout. Pass a null `parent` for a nested layout.
QHBoxLayout* makeRowLayout(QWidget* parent, std::initializer_list<LayoutItem> items = {},
                           const LayoutMetrics& metrics = {});
QVBoxLayout* makeColumnLayout(QWidget* parent, std::initializer_list<LayoutItem> items = {},
                              const LayoutMetrics& metrics = {});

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
