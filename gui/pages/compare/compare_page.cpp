#include "gui/pages/compare/compare_page.h"

#include <QCheckBox>
#include <QHideEvent>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/compare/matrix_legend.h"
#include "gui/pages/compare/state_page.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

ComparePage::ComparePage(MemberViewsModel& views, ConnectivityModel& links,
                         const FindingsModel& findings, const SessionClock& clock, QWidget* parent)
    : TablePage(parent),
      m_views(views),
      m_links(links),
      m_stateComparison(views, findings),
      m_linkComparison(links, findings),
      m_metaComparison(views, findings) {
    setObjectName(QStringLiteral("compareView"));
    setAccessibleName(tr("Compare"));
    setProperty("panel", QStringLiteral("surface"));
    QWidget* bar = makeBar();
    m_stack = makeWidget<QStackedWidget>(this, QStringLiteral("compareStack"));
    m_stack->addWidget(makeMatrixPage());
    m_state = new StatePage(findings, clock, m_stack);
    m_stack->addWidget(m_state);
    m_details = new CellDetailsView(this);
    makeColumnLayout(this, {bar, {m_stack, 1}});

    // The links also depend on the member views, because each row shows the node's verdict.
    connect(&views, &MemberViewsModel::layoutChanged, this, &ComparePage::refresh);
    connect(&links, &ConnectivityModel::layoutChanged, this, [this] {
        if (m_view == View::Links) {
            refresh();
        }
    });
    connect(m_matrix, &MatrixView::cellSelected, this, [this] {
        updateDetails();
        Q_EMIT m_details->itemSelected();
    });
    connect(m_matrix, &MatrixView::cellActivated, m_details, &InspectorView::itemActivated);
    connect(m_details, &InspectorView::dismissed, this, &ComparePage::clearSelection);
    connect(m_details, &CellDetailsView::nodeRequested, this, [this] {
        if (m_matrix->hasSelection()) {
            Q_EMIT nodeRequested(m_matrix->rowName(m_matrix->selectedRow()));
        }
    });
    connect(m_state, &StatePage::fetchRequested, this, &ComparePage::fetchRequested);
    setPollEnabled(false);
    updateControls();
    setTraits({.mainView = m_matrix});
}

QWidget* ComparePage::makeBar() {
    auto* bar = makeWidget<QWidget>(this, QStringLiteral("compareBar"));
    setScaledHeight(*bar, 40);
    const QStringList titles{tr("States"), tr("Links"), tr("Metadata"), tr("Application state")};
    m_viewButtons =
        makeSegmentButtons(bar, QStringLiteral("compareView"), static_cast<int>(titles.size()));
    QHBoxLayout* segments = makeRowLayout(nullptr);
    for (int i = 0; i < titles.size(); ++i) {
        m_viewButtons[i]->setText(titles[i]);
        segments->addWidget(m_viewButtons[i]);
        // An arrow key checks a button without a click.
        connect(m_viewButtons[i], &QToolButton::toggled, this, [this, i](bool isChecked) {
            if (isChecked) {
                setView(static_cast<View>(i));
            }
        });
    }
    m_disagreementsOnly = makeWidget<QCheckBox>(bar, QStringLiteral("disagreementsOnly"));
    m_disagreementsOnly->setText(tr("Disagreements only"));
    m_failures = makeButton(bar, QStringLiteral("failedProbes"), "link");
    m_failures->setToolTip(tr("Select the next failed probe"));
    m_poll = makeButton(bar, QStringLiteral("pollAgain"));
    m_poll->setText(tr("Refresh"));
    m_poll->setAccessibleName(tr("Poll all nodes again"));
    m_measure = makeButton(bar, QStringLiteral("measureLinks"));
    m_measure->setText(tr("Measure"));
    m_measure->setAccessibleName(tr("Measure connectivity between all nodes"));
    makeRowLayout(bar, {segments, Stretch{}, m_disagreementsOnly, m_failures, m_poll, m_measure},
                  {.margins = {12, 0, 12, 0}, .spacing = 12});
    connect(m_disagreementsOnly, &QCheckBox::toggled, &m_views,
            &MemberViewsModel::setDisagreementsOnly);
    connect(m_failures, &QPushButton::clicked, this, &ComparePage::selectNextFailure);
    connect(m_poll, &QPushButton::clicked, this, &ComparePage::pollRequested);
    connect(m_measure, &QPushButton::clicked, this, &ComparePage::measureRequested);
    return bar;
}

QWidget* ComparePage::makeMatrixPage() {
    auto* page = makeWidget<QWidget>(m_stack, QStringLiteral("compareMatrixPage"));
    m_matrix = new MatrixView(comparison(), page);
    m_matrix->setObjectName(QStringLiteral("compareMatrix"));
    m_matrix->setAccessibleName(tr("Comparison (rows are nodes, columns are observers)"));
    m_empty = makeParagraph(m_matrix->viewport(), QStringLiteral("compareEmpty"), FontRole::Body,
                            "secondary");
    m_empty->setAlignment(Qt::AlignCenter);
    makeColumnLayout(m_matrix->viewport(), {m_empty}, {.margins = {80, 0, 80, 0}});
    m_agreement = makeParagraph(page, QStringLiteral("compareAgreement"), FontRole::Body);
    m_agreement->setText(tr("The member lists agree on the metadata of every node."));
    m_agreement->setAlignment(Qt::AlignCenter);
    m_agreement->hide();
    QFrame* footer = makePanel(page, QStringLiteral("compareFooter"), "foot");
    m_legend = new MatrixLegend(comparison(), footer);
    m_coverage =
        makeParagraph(footer, QStringLiteral("compareCoverage"), FontRole::Small, "secondary");
    makeColumnLayout(footer, {m_legend, m_coverage}, {.margins = {16, 8, 16, 6}, .spacing = 4});
    makeColumnLayout(page, {{m_matrix, 1}, {m_agreement, 1}, footer});
    return page;
}

const Comparison& ComparePage::comparison() const {
    switch (m_view) {
        case View::Links:
            return m_linkComparison;
        case View::Metadata:
            return m_metaComparison;
        default:
            return m_stateComparison;
    }
}

void ComparePage::setView(View view) {
    QToolButton* button = m_viewButtons[static_cast<int>(view)];
    if (view == m_view || (view == View::Links && !m_capabilities.hasMeasurements)) {
        return;
    }
    m_view = view;
    button->setChecked(true);
    m_matrix->setContent(comparison());
    m_legend->setComparison(comparison());
    m_disagreementsOnly->setChecked(false);
    if (view == View::ApplicationState) {
        clearSelection();
        m_stack->setCurrentWidget(m_state);
        setTraits(m_state->traits());
    } else {
        m_stack->setCurrentWidget(m_matrix->parentWidget());
        setTraits({.mainView = m_matrix});
    }
    refresh();
    Q_EMIT viewChanged();
}

void ComparePage::resetView() {
    setView(View::States);
    m_disagreementsOnly->setChecked(false);
}

void ComparePage::selectCell(const NodeName& node, const std::optional<NodeName>& observer) {
    setView(View::States);
    m_views.startPendingBuild();
    if (m_views.findRow(node) < 0) {
        m_disagreementsOnly->setChecked(false);
    }
    const int row = m_views.findRow(node);
    if (row < 0) {
        return;
    }
    int column = observer ? m_views.snapshot().findColumn(*observer) : -1;
    for (int at = 0; column < 0 && at < m_views.columnCount(); ++at) {
        const poller::ViewRow* entry = m_views.snapshot().entry(row, at);
        if (entry == nullptr || entry->state != wire::NodeState::Alive) {
            column = at;
        }
    }
    m_matrix->selectCell(m_views.index(row, std::max(column, 0)));
}

void ComparePage::selectPair(const NodeName& from, const NodeName& to) {
    setView(View::Links);
    if (m_view == View::Links) {
        m_matrix->selectCell(m_links.findCell(to, from));
    }
}

void ComparePage::selectNextFailure() {
    const std::vector<FailedProbe>& failures = m_links.failedProbes();
    if (failures.empty()) {
        return;
    }
    const int current =
        findRowOf(failures, selectedCellNodes(*m_matrix),
                  [](const FailedProbe& probe) { return NodeNames{probe.to, probe.from}; });
    const FailedProbe& next = failures[static_cast<std::size_t>(current + 1) % failures.size()];
    selectPair(next.from, next.to);
}

void ComparePage::clearSelection() {
    m_matrix->clearSelection();
    m_details->clear();
}

ExportTable ComparePage::exportRows(RowScope which) const {
    if (m_view == View::ApplicationState) {
        return m_state->exportRows(which);
    }
    return comparison().exportRows(rowIndexes(*m_matrix, which));
}

TablePage::RowContext ComparePage::rowContext() const {
    if (m_view == View::ApplicationState) {
        return m_state->rowContext();
    }
    return {selectedCellNodes(*m_matrix), {}};
}

void ComparePage::tick(base::WallTime now) {
    m_now = now;
    if (m_matrix->parentWidget()->isVisible()) {
        m_coverage->setText(comparison().describeCoverage(now));
    }
}

void ComparePage::setPollEnabled(bool enabled) {
    setDisabledReason(*m_poll, reasonIf(!enabled, tr("Polling is not available in this session.")));
}

void ComparePage::setUnavailableReason(const QString& reason) {
    m_unavailableReason = reason;
    updateControls();
}

void ComparePage::setCapabilities(const events::Capabilities& capabilities) {
    m_capabilities = capabilities;
    m_viewButtons[static_cast<int>(View::Links)]->setVisible(capabilities.hasMeasurements);
    if (m_view == View::Links && !capabilities.hasMeasurements) {
        setView(View::States);
    }
    updateControls();
}

void ComparePage::showEvent(QShowEvent* event) {
    TablePage::showEvent(event);
    refresh();
}

void ComparePage::hideEvent(QHideEvent* event) {
    TablePage::hideEvent(event);
    // A minimized window keeps its selection.
    if (!event->spontaneous()) {
        clearSelection();
    }
}

QString ComparePage::describeEmptyMatrix() const {
    if (m_matrix->rows() > 0 && m_matrix->columns() > 0) {
        return {};
    }
    if (m_view != View::Links) {
        return m_matrix->columns() > 0 ? tr("No current member lists disagree.")
                                       : tr("No node has returned its member list.");
    }
    return firstReason(
        {reasonIf(m_links.isMeasuring(), tr("Measuring connectivity between all nodes…")),
         m_unavailableReason, translateCapitalized(m_links.failureReason()),
         tr("No links have been measured. Click Measure to have each node ping every other "
            "node.")});
}

void ComparePage::refresh() {
    if (!isVisible()) {
        return;
    }
    updateControls();
    if (m_view != View::ApplicationState) {
        m_matrix->rebuild();
        updateAgreement();
        updateDetails();
        tick(m_now);
    }
}

void ComparePage::updateControls() {
    const bool showsLinks = m_view == View::Links;
    const std::size_t failures = m_links.failedProbes().size();
    QString count = TextFormat::number(static_cast<qint64>(failures));
    if (failures == ConnectivityModel::kMaxFailedProbes) {
        count += u'+';
    }
    m_failures->setText(tr("Failed probes (%1)").arg(count));
    m_failures->setVisible(showsLinks && failures > 0);
    m_disagreementsOnly->setVisible(m_view == View::States);
    m_poll->setVisible(!showsLinks && m_capabilities.acceptsCommands());
    m_measure->setVisible(showsLinks && m_capabilities.acceptsCommands());
    setDisabledReason(*m_measure, m_links.isMeasuring() ? tr("A measurement is in progress.")
                                                        : m_unavailableReason);
    setTextOrHide(*m_empty, describeEmptyMatrix());
    m_legend->parentWidget()->setVisible(m_matrix->columns() > 0);
}

void ComparePage::updateAgreement() {
    // A single member list has nothing to agree with.
    const bool isCompared = m_view == View::Metadata && m_matrix->columns() > 1;
    const bool agrees = isCompared && !m_metaComparison.hasDifferences();
    if (agrees) {
        clearSelection();
    }
    if (agrees && m_matrix->hasFocus()) {
        m_viewButtons[static_cast<int>(m_view)]->setFocus();
    }
    m_matrix->setVisible(!agrees);
    m_legend->setVisible(!agrees);
    m_agreement->setVisible(agrees);
}

void ComparePage::updateDetails() {
    if (!m_matrix->hasSelection()) {
        m_details->clear();
        return;
    }
    const int row = m_matrix->selectedRow();
    m_details->setCell(comparison().label(m_matrix->rowName(row)),
                       comparison().describe(row, m_matrix->selectedColumn()));
}

}  // namespace swimscope::gui

#include "moc_compare_page.cpp"
