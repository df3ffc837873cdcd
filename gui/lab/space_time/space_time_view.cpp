#include "gui/lab/space_time/space_time_view.h"

#include <QComboBox>
#include <QFrame>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QSignalBlocker>
#include <QStackedWidget>
#include <QToolButton>
#include <algorithm>
#include <array>

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/lab/space_time/space_time_filter.h"
#include "gui/lab/space_time/space_time_side_panel.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kSpaceTimeBar = 40;
constexpr std::array kWindowSeconds = {0.5, 1.0, 3.0, 10.0, 30.0};
constexpr int kDefaultWindowIndex = 2;

base::Duration secondsToDuration(double seconds) {
    return std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds));
}

}  // namespace

SpaceTimeView::SpaceTimeView(LabModel& model, QWidget* parent)
    : QWidget(parent), m_model(model), m_requester(model) {
    setObjectName(QStringLiteral("spaceTimeView"));
    m_chart = new SpaceTimeChart(model, this);
    m_side = new SpaceTimeSidePanel(model, *m_chart, this);
    m_status = makeLabel(this, QStringLiteral("spaceTimeStatus"), FontRole::Tiny, "secondary");
    m_status->setContentsMargins(12, 2, 12, 4);
    auto* content = new QWidget(this);
    auto* left = makeColumnLayout(nullptr, {{m_chart, 1}, m_status});
    makeRowLayout(content, {{left, 1}, m_side});
    m_stack = new QStackedWidget(this);
    m_stack->addWidget(content);
    m_stack->addWidget(makeEmptyState());
    makeColumnLayout(this, {makeToolBar(), {m_stack, 1}});
    connect(&m_requester, &TraceRequester::changed, this, &SpaceTimeView::showStatus);
    connect(&model, &LabModel::frameChanged, this, &SpaceTimeView::onFrame);
    connect(&model, &LabModel::nodesChanged, this, &SpaceTimeView::populateSubjects);
    connect(&model, &LabModel::selectionChanged, this, &SpaceTimeView::onSelectionChanged);
    connect(&m_chart->input(), &SpaceTimeInput::windowRequested, &m_requester,
            &TraceRequester::setWindow);
    connect(&m_chart->input(), &SpaceTimeInput::goToCurrentTimeRequested, this,
            &SpaceTimeView::goToCurrentTime);
    connect(m_chart, &SpaceTimeChart::traceLayoutChanged, this,
            &SpaceTimeView::onTraceLayoutChanged);
    connect(m_side, &SpaceTimeSidePanel::goToLastSuspicionRequested, this,
            &SpaceTimeView::goToLastSuspicion);
    setAccessibleName(tr("Space-time"));
    updateLaneChoices();
    updateEmptyState();
    showStatus();
    populateSubjects();
}

QWidget* SpaceTimeView::makeToolBar() {
    QFrame* bar = makePanel(this, QStringLiteral("spaceTimeBar"), "bar");
    setScaledHeight(*bar, kSpaceTimeBar);
    QLabel* subjectLabel =
        makeLabel(bar, QStringLiteral("spaceTimeAbout"), FontRole::Body, "secondary");
    m_subjects = makeNodeComboBox(bar, QStringLiteral("spaceTimeSubject"));
    m_subjects->setAccessibleName(tr("Node to trace"));
    subjectLabel->setBuddy(m_subjects);
    subjectLabel->setText(tr("State of"));
    m_lanes = makeWidget<QComboBox>(bar, QStringLiteral("spaceTimeLanes"));
    m_lanes->setAccessibleName(tr("Nodes to show"));
    m_lanes->addItems({QString(), QString()});
    m_lanes->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_windows = makeWidget<QComboBox>(bar, QStringLiteral("spaceTimeWindow"));
    m_windows->setAccessibleName(tr("Time range"));
    for (const double seconds : kWindowSeconds) {
        m_windows->addItem(tr("%1 s").arg(QLocale().toString(seconds)), seconds);
    }
    m_windows->setCurrentIndex(kDefaultWindowIndex);
    m_present = makeIconButton(bar, QStringLiteral("spaceTimePresent"), QStringLiteral("step"));
    m_present->setAccessibleName(tr("Go to current time"));
    auto* row =
        makeRowLayout(bar, {subjectLabel, m_subjects, m_lanes, m_windows, m_present, Spacing{4}},
                      {.margins = {12, 4, 12, 4}, .spacing = 8});
    auto* filter = new SpaceTimeFilter(bar);
    row->addWidget(filter);
    connect(filter, &SpaceTimeFilter::visibilityChanged, m_chart,
            &SpaceTimeChart::setMessageStyleVisible);
    row->addStretch(1);
    connect(m_subjects, &QComboBox::activated, this,
            [this](int index) { m_model.select({m_subjects->itemData(index).toUInt()}); });
    connect(m_windows, &QComboBox::activated, this, &SpaceTimeView::onWindowDurationSelected);
    connect(m_present, &QToolButton::clicked, this, &SpaceTimeView::goToCurrentTime);
    connect(m_lanes, &QComboBox::activated, m_chart,
            [this](int choice) { m_chart->setLaneFilter(static_cast<LaneFilter>(choice)); });
    return bar;
}

QWidget* SpaceTimeView::makeEmptyState() {
    const EmptyPage empty = makeEmptyPage(this, QStringLiteral("spaceTime"),
                                          QStringLiteral("spaceTimeRun"), QStringLiteral("run"));
    m_empty = empty.message;
    m_run = empty.button;
    m_run->setText(tr("Run"));
    connect(m_run, &QPushButton::clicked, this,
            [this] { m_model.requestCommand(sim::ResumePlayback{}); });
    return empty.page;
}

void SpaceTimeView::populateSubjects() {
    const QSignalBlocker blocker(m_subjects);
    m_subjects->clear();
    for (const sim::LabNode& node : m_model.frame().nodes) {
        m_subjects->addItem(m_model.nodeName(node.id), node.id);
    }
    if (m_requester.subject() > m_model.frame().nodes.size()) {
        m_requester.setSubject(sim::kNoHost);
    }
    onSelectionChanged();
    onFrame();
}

/// Focuses the diagram on the selected node. If no node is selected and the diagram has no focus
/// node yet, uses the most recently suspected node.
void SpaceTimeView::onSelectionChanged() {
    sim::HostId target = m_model.currentHost();
    if (target == sim::kNoHost && m_requester.subject() == sim::kNoHost && m_model.hasNodes()) {
        target = 1;
        if (const auto& marks = m_model.frame().marks) {
            const auto suspicion =
                std::find_if(marks->rbegin(), marks->rend(), [](const sim::TimelineMark& mark) {
                    return mark.kind == sim::TimelineMarkKind::Suspected;
                });
            target = suspicion == marks->rend() ? target : suspicion->host;
        }
    }
    if (target != sim::kNoHost && target != m_requester.subject()) {
        m_requester.setSubject(target);
    }
    const QSignalBlocker blocker(m_subjects);
    m_subjects->setCurrentIndex(m_subjects->findData(m_requester.subject()));
}

void SpaceTimeView::onWindowDurationSelected(int row) {
    m_requester.setDuration(secondsToDuration(m_windows->itemData(row).toDouble()));
    showRequestedWindow();
}

void SpaceTimeView::goToCurrentTime() {
    m_requester.followPlayhead();
    showRequestedWindow();
}

void SpaceTimeView::goToLastSuspicion() {
    if (const auto suspicion = m_side->lastSuspicionTime()) {
        m_requester.setWindow(*suspicion - m_requester.duration() / 2, m_requester.duration());
        showRequestedWindow();
    }
}

void SpaceTimeView::showRequestedWindow() {
    m_chart->setWindow(m_requester.start(), m_requester.duration());
}

void SpaceTimeView::onFrame() {
    if (!isVisible()) {
        return;
    }
    const sim::LabFrame& frame = m_model.frame();
    updateEmptyState();
    if (frame.trace != nullptr && frame.trace != m_lastTrace) {
        m_lastTrace = frame.trace;
        applyTrace(m_lastTrace);
    }
    m_side->onFrame();
    m_requester.refreshIfOutdated();
}

void SpaceTimeView::applyTrace(const std::shared_ptr<const sim::MessageTrace>& trace) {
    if (trace->window.subject == m_requester.subject() && !trace->progress) {
        if (m_requester.isFollowingPlayhead()) {
            m_chart->setWindow(trace->window.from, trace->window.to - trace->window.from);
        }
        m_chart->setTrace(trace);
        updateEmptyState();
    }
    showStatus();
}

void SpaceTimeView::onTraceLayoutChanged() {
    m_side->onTraceLayoutChanged();
    updateLaneChoices();
    showStatus();
}

void SpaceTimeView::updateEmptyState() {
    const sim::LabFrame& frame = m_model.frame();
    const bool noRun = frame.live || frame.nodes.empty() || frame.end == base::Instant{};
    const bool noTrace = m_chart->trace().window.subject == sim::kNoHost;
    m_stack->setCurrentIndex(noRun || noTrace ? 1 : 0);
    m_run->setVisible(noRun && !frame.live && !frame.nodes.empty());
    if (frame.live) {
        m_empty->setText(
            tr("The space-time diagram is available only in a simulation because a live "
               "lab cannot be replayed. Use the map to see current activity."));
    } else if (frame.nodes.empty()) {
        m_empty->setText(tr("Creating the cluster…"));
    } else if (!noRun) {
        m_empty->setText(tr("Replaying the run to collect messages and state changes…"));
    } else {
        m_empty->setText(
            tr("No events yet. Run the simulation to see messages and state changes here."));
    }
}

void SpaceTimeView::showStatus() {
    const sim::MessageTrace& content = m_chart->trace();
    QStringList parts{tr("Time range: %1").arg(TimeText::formatDuration(m_requester.duration()))};
    if (m_lastTrace != nullptr && m_lastTrace->progress) {
        parts << tr("replaying (%1%)").arg(qRound(*m_lastTrace->progress * 100));
    }
    parts << tr("%n message(s)", nullptr, static_cast<int>(content.messages.size()));
    if (content.omittedMessages > 0) {
        parts << tr("%n more omitted (trace limit reached)", nullptr,
                    static_cast<int>(content.omittedMessages));
    }
    if (const std::size_t omitted = m_chart->traceLayout().omittedArrows; omitted > 0) {
        parts << tr("%n hidden for readability", nullptr, static_cast<int>(omitted));
    }
    m_status->setText(parts.join(QStringLiteral("  ·  ")));
    m_present->setEnabled(!m_requester.isFollowingPlayhead());
    m_present->setToolTip(m_requester.isFollowingPlayhead()
                              ? tr("The diagram already shows the current time")
                              : tr("Go to current time (Home)"));
    const double seconds = base::toSeconds(m_requester.duration());
    const auto usual = std::find(kWindowSeconds.begin(), kWindowSeconds.end(), seconds);
    m_windows->setPlaceholderText(tr("%1 s").arg(QLocale().toString(seconds, 'g', 3)));
    m_windows->setCurrentIndex(
        usual == kWindowSeconds.end() ? -1 : static_cast<int>(usual - kWindowSeconds.begin()));
}

void SpaceTimeView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showRequestedWindow();
    onSelectionChanged();
    m_requester.setActive(true);
    onFrame();
}

void SpaceTimeView::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_lastTrace = nullptr;
    m_requester.setActive(false);
}

void SpaceTimeView::updateLaneChoices() {
    const TraceLayout& traceLayout = m_chart->traceLayout();
    const QLocale locale;
    const bool all = m_chart->laneFilter() == LaneFilter::All;
    const auto laneCount = static_cast<int>(traceLayout.lanes.size());
    m_lanes->setItemText(
        0, all ? tr("Involved nodes")
               : tr("%1 of %2 nodes")
                     .arg(locale.toString(laneCount), locale.toString(traceLayout.hosts)));
    m_lanes->setItemText(1, tr("All %1 nodes").arg(locale.toString(traceLayout.hosts)));
}

}  // namespace swimscope::gui

#include "moc_space_time_view.cpp"
