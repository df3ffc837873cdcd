#include "gui/pages/compare/cell_details_view.h"

#include <QPushButton>
#include <QScrollArea>

#include "gui/widgets/box_layout.h"
#include "gui/widgets/property_grid.h"
#include "gui/widgets/widget_kit.h"
#include "gui/widgets/wrapping_label.h"

namespace swimscope::gui {

CellDetailsView::CellDetailsView(QWidget* parent) : InspectorView(parent) {
    setObjectName(QStringLiteral("cellDetails"));
    setAccessibleName(tr("Cell details"));
    auto* body = makeWidget<QWidget>(this, QStringLiteral("cellBody"));
    m_title = new WrappingLabel(body, QStringLiteral("cellTitle"), FontRole::Title);
    m_subtitle =
        new WrappingLabel(body, QStringLiteral("cellSubtitle"), FontRole::Body, "secondary");
    QPushButton* showNode = makeButton(body, QStringLiteral("cellShowNode"));
    showNode->setText(tr("Show node"));
    connect(showNode, &QPushButton::clicked, this, &CellDetailsView::nodeRequested);
    m_heading = makeLabel(body, QStringLiteral("cellHeading"), FontRole::SmallStrong, "secondary");
    m_glyph = new GlyphLabel(Glyph::Unknown, 14, body);
    m_summary = new WrappingLabel(body, QStringLiteral("cellSummary"), FontRole::Heading);
    m_explanation = new WrappingLabel(body, QStringLiteral("cellExplanation"));
    m_gridHeading =
        makeLabel(body, QStringLiteral("cellGridHeading"), FontRole::SmallStrong, "secondary");
    m_gridHeading->setText(tr("Details"));
    m_grid = new PropertyGrid(body, QStringLiteral("cellValue"));
    makeColumnLayout(body,
                     {makeColumnLayout(nullptr, {m_title, m_subtitle}, {.spacing = 2}),
                      Spacing{4},
                      {showNode, 0, Qt::AlignLeft},
                      Spacing{10},
                      m_heading,
                      makeRowLayout(nullptr, {m_glyph, {m_summary, 1}}, {.spacing = 6}),
                      m_explanation,
                      Spacing{10},
                      m_gridHeading,
                      m_grid,
                      Stretch{}},
                     {.margins = {kMargin, kMargin, kMargin, kMargin}, .spacing = 6});
    makeColumnLayout(this, {makeScrollArea(this, QStringLiteral("cellScroll"), body)});
    forwardFocusTo(*showNode);
}

void CellDetailsView::setCell(const QString& title, const CellDescription& cell) {
    m_hasCell = true;
    m_title->setText(title);
    m_subtitle->setText(cell.subtitle);
    m_heading->setText(cell.heading);
    m_glyph->setGlyph(cell.glyph);
    m_summary->setText(cell.summary);
    setTextOrHide(*m_explanation, cell.explanation);
    m_gridHeading->setVisible(!cell.properties.isEmpty());
    int row = 0;
    for (const auto& [name, value, isEmphasized] : cell.properties) {
        m_grid->setRow(row++, name, value, isEmphasized ? "warning" : "");
    }
    m_grid->hideRowsFrom(row);
}

void CellDetailsView::clear() {
    if (m_hasCell) {
        m_hasCell = false;
        Q_EMIT itemCleared();
    }
}

}  // namespace swimscope::gui

#include "moc_cell_details_view.cpp"
