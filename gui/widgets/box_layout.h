#pragma once

#include <QBoxLayout>
#include <QWidget>
#include <concepts>
#include <initializer_list>
#include <variant>

/// Rows and columns of widgets, and the tab order that follows from them.
namespace swimscope::gui {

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

/// Sets the tab order of all widgets under `root` to their layout order, regardless of creation
/// order.
void setTabOrderFromLayout(QWidget& root);

}  // namespace swimscope::gui
