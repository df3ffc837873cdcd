#include "gui/pages/findings/checks_panel.h"

#include <QGridLayout>
#include <QLabel>
#include <QScrollArea>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

std::pair<Glyph, QString> describeCheckState(diagnosis::Check::State state) {
    switch (state) {
        case diagnosis::Check::State::Checked:
            return {Glyph::Ok, ChecksPanel::tr("Checked")};
        case diagnosis::Check::State::Partial:
            return {Glyph::Info, ChecksPanel::tr("Partial")};
        case diagnosis::Check::State::Pending:
            return {Glyph::Unknown, ChecksPanel::tr("Pending")};
        case diagnosis::Check::State::Failed:
            return {Glyph::Warning, ChecksPanel::tr("Failed")};
        case diagnosis::Check::State::NotChecked:
            break;
    }
    return {Glyph::Notice, ChecksPanel::tr("Not checked")};
}

}  // namespace

ChecksPanel::ChecksPanel(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("checksPanel"));
    setProperty("panel", QStringLiteral("surface"));
    auto* body = makeWidget<QWidget>(nullptr, QStringLiteral("checksBody"));
    m_summary = makeParagraph(body, QStringLiteral("findingsEmpty"), FontRole::Title);
    m_summary->setContentsMargins(0, 0, 0, 12);
    m_checksTitle = makeLabel(body, QStringLiteral("checksTitle"), FontRole::Heading);
    m_poolsTitle = makeLabel(body, QStringLiteral("poolsTitle"), FontRole::Heading);
    m_pools = makeParagraph(body, QStringLiteral("poolsText"));
    m_pools->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_grid = new QGridLayout;
    m_grid->setHorizontalSpacing(8);
    m_grid->setVerticalSpacing(8);
    m_grid->setColumnStretch(2, 1);
    makeColumnLayout(
        body, {m_summary, m_checksTitle, m_grid, Spacing{12}, m_poolsTitle, m_pools, Stretch{}},
        {.margins = {20, 16, 20, 16}, .spacing = 8});
    makeColumnLayout(this, {makeScrollArea(this, QStringLiteral("checksScroll"), body)});
}

void ChecksPanel::showStatus(const QString& summary, const diagnosis::ClusterStatus* status) {
    setAccessibleName(tr("Checks"));
    setTextOrHide(*m_summary, summary);
    showChecks(status != nullptr ? status->checks : std::vector<diagnosis::Check>());
    showPools(status != nullptr ? status->pools : std::vector<diagnosis::PoolSummary>());
}

void ChecksPanel::addRow() {
    QWidget* body = m_summary->parentWidget();
    const int index = static_cast<int>(m_rows.size());
    const Row row{
        new GlyphLabel(Glyph::Ok, 16, body),
        makeLabel(body, QStringLiteral("checkState%1").arg(index), FontRole::Body, "secondary"),
        makeParagraph(body, QStringLiteral("checkText%1").arg(index))};
    row.state->setContentsMargins(0, 0, 16, 0);
    row.text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_grid->addWidget(row.glyph, index, 0);
    m_grid->addWidget(row.state, index, 1);
    m_grid->addWidget(row.text, index, 2);
    m_rows << row;
}

void ChecksPanel::showChecks(const std::vector<diagnosis::Check>& checks) {
    setTextOrHide(*m_checksTitle, checks.empty() ? QString() : tr("Checks"));
    while (m_rows.size() < std::ssize(checks)) {
        addRow();
    }
    std::size_t index = 0;
    for (const Row& row : std::as_const(m_rows)) {
        const diagnosis::Check* check = index < checks.size() ? &checks[index] : nullptr;
        ++index;
        if (check != nullptr) {
            const auto [glyph, state] = describeCheckState(check->state);
            row.glyph->setGlyph(glyph);
            row.glyph->setAccessibleName(state);
            row.state->setText(state);
            row.text->setText(translatePhrase(check->text));
        }
        for (QWidget* cell : std::initializer_list<QWidget*>{row.glyph, row.state, row.text}) {
            cell->setVisible(check != nullptr);
        }
    }
}

void ChecksPanel::showPools(const std::vector<diagnosis::PoolSummary>& pools) {
    setTextOrHide(*m_poolsTitle, pools.empty() ? QString() : tr("Gossip pools"));
    setTextOrHide(*m_pools, describePools(pools));
}

}  // namespace swimscope::gui

#include "moc_checks_panel.cpp"
