#include "gui/widgets/box_layout.h"

#include <QAbstractSpinBox>
#include <QComboBox>
#include <QGridLayout>
#include <QSet>
#include <QSplitter>

namespace swimscope::gui {
namespace {

/// Collects the tab stops of a widget tree in reading order.
class TabOrderBuilder {
public:
    void add(QWidget& widget) {
        if (m_seen.contains(&widget)) {
            return;
        }
        m_seen.insert(&widget);
        if (widget.focusPolicy() & Qt::TabFocus) {
            m_stops << &widget;
        }
        // Combo boxes and spin boxes manage the focus of their own children.
        if (qobject_cast<QComboBox*>(&widget) != nullptr ||
            qobject_cast<QAbstractSpinBox*>(&widget) != nullptr) {
            return;
        }
        if (widget.layout() != nullptr) {
            add(*widget.layout());
        }
        // A splitter stacks its children in reverse order.
        const auto* splitter = qobject_cast<QSplitter*>(&widget);
        for (int i = 0; splitter != nullptr && i < splitter->count(); ++i) {
            add(*splitter->widget(i));
        }
        // Children outside the layout, such as overlays, come last.
        for (QWidget* part : widget.findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly)) {
            if (!part->isWindow()) {
                add(*part);
            }
        }
    }
    const QList<QWidget*>& tabStops() const { return m_stops; }

private:
    void add(const QLayout& layout) {
        // Visit a grid by position, because its items may have been added in any order.
        const auto* grid = qobject_cast<const QGridLayout*>(&layout);
        for (int cell = 0; grid != nullptr && cell < grid->rowCount() * grid->columnCount();
             ++cell) {
            const QLayoutItem* item =
                grid->itemAtPosition(cell / grid->columnCount(), cell % grid->columnCount());
            if (item != nullptr && item->widget() != nullptr) {
                add(*item->widget());
            }
        }
        for (int i = 0; i < layout.count(); ++i) {
            if (QWidget* widget = layout.itemAt(i)->widget()) {
                add(*widget);
            } else if (const QLayout* inner = layout.itemAt(i)->layout()) {
                add(*inner);
            }
        }
    }

    QSet<const QWidget*> m_seen;
    QList<QWidget*> m_stops;
};

void fillLayout(QBoxLayout& layout, std::initializer_list<LayoutItem> items,
                const LayoutMetrics& metrics) {
    layout.setContentsMargins(metrics.margins);
    layout.setSpacing(metrics.spacing);
    for (const LayoutItem& item : items) {
        if (const auto* widget = std::get_if<QWidget*>(&item.content)) {
            layout.addWidget(*widget, item.stretch, item.alignment);
        } else if (const auto* nested = std::get_if<QLayout*>(&item.content)) {
            layout.addLayout(*nested, item.stretch);
        } else if (const auto* spacing = std::get_if<Spacing>(&item.content)) {
            layout.addSpacing(spacing->pixels);
        } else {
            layout.addStretch(1);
        }
    }
}

}  // namespace

QHBoxLayout* makeRowLayout(QWidget* parent, std::initializer_list<LayoutItem> items,
                           const LayoutMetrics& metrics) {
    auto* layout = new QHBoxLayout(parent);
    fillLayout(*layout, items, metrics);
    return layout;
}

QVBoxLayout* makeColumnLayout(QWidget* parent, std::initializer_list<LayoutItem> items,
                              const LayoutMetrics& metrics) {
    auto* layout = new QVBoxLayout(parent);
    fillLayout(*layout, items, metrics);
    return layout;
}

void setTabOrderFromLayout(QWidget& root) {
    TabOrderBuilder order;
    order.add(root);
    for (qsizetype i = 1; i < order.tabStops().size(); ++i) {
        QWidget::setTabOrder(order.tabStops()[i - 1], order.tabStops()[i]);
    }
}

}  // namespace swimscope::gui
