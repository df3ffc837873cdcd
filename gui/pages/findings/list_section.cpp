#include "gui/pages/findings/list_section.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {

GlyphLabel* makeLineGlyph(QWidget* parent) {
    auto* glyph = new GlyphLabel(Glyph::Info, 14, parent);
    setScaledHeight(*glyph, 16);
    return glyph;
}

ListSection::ListSection(QWidget* parent, const QString& name, const QString& heading)
    : QWidget(parent),
      m_heading(
          makeLabel(this, name + QStringLiteral("Title"), FontRole::SmallStrong, "secondary")) {
    setObjectName(name);
    setHeading(heading);
    makeColumnLayout(this, {m_heading}, {.margins = {0, 12, 0, 0}, .spacing = 6});
    hide();
}

void ListSection::setHeading(const QString& heading) {
    setTextOrHide(*m_heading, heading);
}

void ListSection::setItems(const QList<Item>& items) {
    if (items == m_items) {
        return;
    }
    m_items = items;
    while (m_rows.size() < items.size()) {
        addRow();
    }
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows.at(i);
        const Item item = items.value(i);
        row.glyph->setGlyph(item.glyph.value_or(Glyph::Info));
        row.glyph->setToolTip(item.glyphName);
        row.glyph->setAccessibleName(item.glyphName);
        row.glyph->setVisible(item.glyph.has_value());
        row.bullet->setVisible(!item.glyph && items.size() > 1);
        row.text->setText(item.text);
        setTextOrHide(*row.detail, item.detail);
        row.link->setText(item.action != nullptr ? item.action->iconText() : QString());
        row.link->setVisible(item.action != nullptr);
        row.widget->setVisible(i < items.size());
    }
    setVisible(!items.isEmpty());
}

void ListSection::setLines(const QStringList& lines) {
    QList<Item> items;
    for (const QString& line : lines) {
        if (!line.isEmpty()) {
            items << Item{line};
        }
    }
    setItems(items);
}

void ListSection::addRow() {
    const QString name = objectName() + QString::number(m_rows.size());
    auto* widget = new QWidget(this);
    const Row row{
        widget,
        makeLineGlyph(widget),
        makeLabel(widget, name + QStringLiteral("Bullet"), FontRole::Body, "secondary"),
        new WrappingLabel(widget, name),
        new WrappingLabel(widget, name + QStringLiteral("Detail"), FontRole::Small, "secondary"),
        makeButton(widget, name + QStringLiteral("Link"), "link")};
    connect(row.link, &QPushButton::clicked, this, [this, index = m_rows.size()] {
        if (QAction* action = m_items.value(index).action) {
            action->trigger();
        }
    });
    row.bullet->setText(QStringLiteral("•"));
    QLayout* text = makeColumnLayout(nullptr, {row.text, row.detail, {row.link, 0, Qt::AlignLeft}},
                                     {.spacing = 1});
    makeRowLayout(widget, {{row.glyph, 0, Qt::AlignTop}, {row.bullet, 0, Qt::AlignTop}, {text, 1}},
                  {.spacing = 8});
    layout()->addWidget(widget);
    m_rows << row;
}

}  // namespace swimscope::gui
