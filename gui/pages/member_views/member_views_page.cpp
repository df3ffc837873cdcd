#include "gui/pages/member_views/member_views_page.h"

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

#include "gui/models/member_views/member_views_model.h"
#include "gui/models/member_views/member_views_text.h"
#include "gui/pages/member_views/cell_details_panel.h"
#include "gui/pages/member_views/member_views_matrix.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kToolBarHeight = 40;

}  // namespace

MemberViewsPage::MemberViewsPage(MemberViewsModel& model, QWidget* parent)
    : TablePage(parent), m_model(model) {
    setObjectName(QStringLiteral("memberViewsView"));
    auto* left = makeWidget<QWidget>(this, QStringLiteral("memberViewsLeft"));
    m_matrix = new MemberViewsMatrix(model, left);
    m_matrix->setAccessibleName(tr("Member views (rows are nodes, columns are observers)"));
    m_stack = makeWidget<QStackedWidget>(left, QStringLiteral("memberViewsStack"));
    m_stack->addWidget(makeEmptyView());
    m_stack->addWidget(m_matrix);
    auto* column = makeColumnLayout(left, {{m_stack, 1}});
    QFrame* footer = makePanel(left, QStringLiteral("memberViewsFooter"), "foot");
    m_progress = makeLabel(footer, QStringLiteral("pollProgress"), FontRole::Small, "secondary");
    makeRowLayout(footer, {m_progress}, {.margins = {12, 5, 12, 5}, .spacing = kInheritedSpacing});
    column->addWidget(footer);
    m_panel = new CellDetailsPanel(this);
    makeColumnLayout(this, {makeToolBar(), {makeRowLayout(nullptr, {{left, 1}, m_panel}), 1}});
    connect(&model, &MemberViewsModel::layoutChanged, this, &MemberViewsPage::refresh);
    connect(&model, &MemberViewsModel::pollProgressChanged, this, &MemberViewsPage::refresh);
    connect(m_matrix, &MatrixView::cellSelected, this, &MemberViewsPage::showCellDetails);
    connect(m_panel, &CellDetailsPanel::nodeRequested, this, &MemberViewsPage::nodeRequested);
    setAccessibleName(tr("Member views"));
    const QStringList modes{tr("State"), tr("Incarnation"), tr("Metadata")};
    for (int i = 0; i < m_modes.size(); ++i) {
        m_modes[i]->setText(modes[i]);
        m_modes[i]->setAccessibleName(tr("Cell content: %1").arg(modes[i]));
    }
    m_emptyPollButton->setAccessibleName(m_pollButton->accessibleName());
    setPollEnabled(false);
    refresh();
    setTraits({.mainView = m_matrix});
}

QWidget* MemberViewsPage::makeToolBar() {
    auto* bar = makePanel(this, QStringLiteral("memberViewsBar"), "bar");
    setScaledHeight(*bar, kToolBarHeight);
    m_modes = makeSegmentButtons(bar, QStringLiteral("viewMode"), 3);
    m_disagreementsOnly = makeWidget<QCheckBox>(bar, QStringLiteral("disagreementsOnly"));
    m_disagreementsOnly->setText(tr("Disagreements only"));
    m_pollButton = makeButton(bar, QStringLiteral("pollAgain"), nullptr, QStringLiteral("observe"));
    m_pollButton->setText(tr("Refresh"));
    m_pollButton->setAccessibleName(tr("Poll all nodes again"));
    auto* row = makeRowLayout(bar, {}, {.margins = {12, 0, 12, 0}});
    for (int i = 0; i < m_modes.size(); ++i) {
        row->addWidget(m_modes[i]);
        connect(m_modes[i], &QToolButton::clicked, this,
                [this, i] { m_matrix->setMode(static_cast<MemberViewsMatrix::Mode>(i)); });
    }
    row->addSpacing(12);
    row->addWidget(m_disagreementsOnly);
    row->addStretch(1);
    row->addWidget(m_pollButton);
    connect(m_disagreementsOnly, &QCheckBox::toggled, &m_model,
            &MemberViewsModel::setDisagreementsOnly);
    connect(m_pollButton, &QPushButton::clicked, this, &MemberViewsPage::pollRequested);
    return bar;
}

QWidget* MemberViewsPage::makeEmptyView() {
    const EmptyPage empty = makeEmptyPage(this, QStringLiteral("memberViews"),
                                          QStringLiteral("emptyPoll"), QStringLiteral("observe"));
    m_empty = empty.message;
    m_emptyPollButton = empty.button;
    m_emptyPollButton->setText(tr("Poll all nodes"));
    connect(m_emptyPollButton, &QPushButton::clicked, this, &MemberViewsPage::pollRequested);
    return empty.page;
}

void MemberViewsPage::selectNode(const NodeName& name) {
    const int row = m_model.findRow(name);
    if (row < 0 || m_model.columnCount() == 0) {
        return;
    }
    int column = 0;
    for (int at = 0; at < m_model.columnCount(); ++at) {
        const poller::ViewRow* reported = m_model.snapshot().entry(row, at);
        if (reported == nullptr || reported->state != wire::NodeState::Alive) {
            column = at;
            break;
        }
    }
    m_matrix->selectCell(m_model.index(row, column));
}

void MemberViewsPage::selectCell(const NodeName& node, const std::optional<NodeName>& observer) {
    m_model.startPendingBuild();
    if (m_model.findRow(node) < 0) {
        m_disagreementsOnly->setChecked(false);
    }
    const QModelIndex cell = observer ? m_model.findCell(node, *observer) : QModelIndex();
    if (cell.isValid()) {
        m_matrix->selectCell(cell);
    } else {
        selectNode(node);
    }
}

ExportTable MemberViewsPage::exportRows(RowScope which) const {
    return m_model.exportRows(rowIndexes(*m_matrix, which));
}

TablePage::RowContext MemberViewsPage::rowContext() const {
    return {selectedCellNodes(*m_matrix), {}};
}

void MemberViewsPage::tick(base::WallTime now) {
    m_now = m_model.referenceTime(now);
    if (!isVisible()) {
        return;
    }
    m_matrix->tick(m_now);
    showCellDetails();
}

void MemberViewsPage::setPollEnabled(bool enabled) {
    m_pollButton->setEnabled(enabled);
    m_pollButton->setToolTip(enabled ? m_pollButton->accessibleName()
                                     : tr("Polling is not available in this session."));
    m_emptyPollButton->setVisible(enabled);
    m_empty->setText(
        enabled
            ? tr("No nodes have responded yet. This page compares the member lists of all nodes.")
            : tr("This page compares the member lists of all nodes. Connect in Observe mode to "
                 "fetch them. In Join mode, only the local node's member list is available."));
}

void MemberViewsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void MemberViewsPage::refresh() {
    if (!isVisible()) {
        return;
    }
    m_now = m_model.referenceTime(m_now);
    const bool any = m_model.columnCount() > 0;
    m_stack->setCurrentIndex(any ? 1 : 0);
    m_progress->setText(
        MemberViewsText::pollSummary(m_model.responseCounts(), m_model.pollProgress()));
    m_progress->parentWidget()->setVisible(any);
    m_matrix->syncWithModel();
    m_matrix->tick(m_now);
    showCellDetails();
}

void MemberViewsPage::showCellDetails() {
    const int row = m_matrix->selectedRow();
    m_panel->setDetails(row < 0 ? std::nullopt
                                : std::optional<ViewCellDetails>(
                                      m_model.cellDetails(row, m_matrix->selectedColumn())),
                        m_now);
}

}  // namespace swimscope::gui

#include "moc_member_views_page.cpp"
