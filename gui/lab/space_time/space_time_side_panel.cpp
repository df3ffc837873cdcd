#include "gui/lab/space_time/space_time_side_panel.h"

#include <QEvent>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QScrollArea>
#include <algorithm>

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/lab/space_time/space_time_legend.h"
#include "gui/lab/space_time/trace_text.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kSidePanelWidth = 310;
constexpr int kStepsHeight = 110;
constexpr int kSuspicionChartHeight = 92;

double toRunSeconds(base::Instant at) {
    return base::toSeconds(at.time_since_epoch());
}

/// Returns the numbers of nodes that report the subject as suspect and as dead, up to `until`.
std::vector<TimeSeries> makeSuspicionSeries(std::vector<SuspicionCount> counts,
                                            base::Instant until) {
    TimeSeries suspect{TextFormat::stateLabel(MemberState::Suspect),
                       {},
                       TimeSeries::Kind::Steps,
                       &Theme::suspectFill};
    TimeSeries dead{TextFormat::stateLabel(MemberState::Dead),
                    {},
                    TimeSeries::Kind::Steps,
                    &Theme::deadFill,
                    /*isDashed=*/true};
    if (!counts.empty()) {
        counts.push_back({until, counts.back().suspect, counts.back().dead});
    }
    for (const SuspicionCount& count : counts) {
        suspect.points.push_back({toRunSeconds(count.at), count.suspect});
        dead.points.push_back({toRunSeconds(count.at), count.dead});
    }
    return {suspect, dead};
}

}  // namespace

SpaceTimeSidePanel::SpaceTimeSidePanel(LabModel& model, SpaceTimeChart& chart, QWidget* parent)
    : QWidget(parent), m_model(model), m_chart(chart) {
    setObjectName(QStringLiteral("spaceTimeSide"));
    setFixedWidth(scaled(kSidePanelWidth));
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("spaceTimeScroll"));
    QFrame* panel = makePanel(scroll, QStringLiteral("spaceTimePanel"), "chrome");
    scroll->setWidget(panel);
    m_summary = makeParagraph(panel, QStringLiteral("spaceTimeSummary"), FontRole::BodyStrong);
    m_lastSuspicionButton = makeButton(panel, QStringLiteral("spaceTimeToSuspicion"));
    m_lastSuspicionButton->setText(tr("Go to last suspicion"));
    m_list = makeWidget<QListWidget>(panel, QStringLiteral("spaceTimeSteps"));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setFont(fontForRole(FontRole::Small));
    m_list->setMinimumHeight(scaled(kStepsHeight));
    m_list->setUniformItemSizes(true);
    m_list->setAccessibleName(tr("Trace events"));
    m_list->setToolTip(tr("Double-click an event or press Enter to jump to that point in time."));
    // Elide in the middle, because the end of a row shows whether the message was lost.
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_chartTitle = makeLabel(panel, QStringLiteral("spaceTimeSpreads"), FontRole::BodyStrong);
    m_chartTitle->setText(tr("Suspicion over time"));
    m_count = makeParagraph(panel, QStringLiteral("spaceTimeCount"), FontRole::Small, "secondary");
    m_suspicionChart = makeWidget<TimeSeriesChart>(panel, QStringLiteral("suspicionChart"));
    m_suspicionChart->setAccessibleName(tr("Suspicion over time"));
    m_suspicionChart->setValueAxis([](double count) { return QString::number(count); }, 5);
    setScaledHeight(*m_suspicionChart, kSuspicionChartHeight);
    m_legendTitle = makeLabel(panel, QStringLiteral("spaceTimeKeyTitle"), FontRole::BodyStrong);
    m_legendTitle->setText(tr("Legend"));
    m_legend = new SpaceTimeLegend(panel);
    makeColumnLayout(panel,
                     {m_summary,
                      {m_lastSuspicionButton, 0, Qt::AlignLeft},
                      {m_list, 1},
                      makeHairline(panel),
                      m_chartTitle,
                      m_count,
                      m_suspicionChart,
                      makeHairline(panel),
                      m_legendTitle,
                      m_legend},
                     {.margins = {12, 10, 12, 10}, .spacing = 6});
    makeColumnLayout(this, {scroll}, {.spacing = kInheritedSpacing});
    connect(m_lastSuspicionButton, &QPushButton::clicked, this,
            &SpaceTimeSidePanel::goToLastSuspicionRequested);
    connect(m_list, &QListWidget::currentRowChanged, this, [this](int row) {
        m_chart.setCurrentArrow(row < 0 ? -1 : m_eventRows[static_cast<std::size_t>(row)].arrow);
    });
    connect(m_list, &QListWidget::itemActivated, this, [this](QListWidgetItem* item) {
        m_model.requestCommand(
            sim::SeekTime{m_eventRows[static_cast<std::size_t>(m_list->row(item))].at});
    });
    setAccessibleName(tr("Trace details"));
}

std::optional<base::Instant> SpaceTimeSidePanel::lastSuspicionTime() const {
    const auto& marks = m_model.frame().marks;
    if (marks == nullptr) {
        return std::nullopt;
    }
    const sim::HostId subject = m_chart.trace().window.subject;
    const auto suspicion =
        std::find_if(marks->rbegin(), marks->rend(), [subject](const sim::TimelineMark& mark) {
            return mark.kind == sim::TimelineMarkKind::Suspected && mark.host == subject;
        });
    return suspicion == marks->rend() ? std::nullopt : std::optional(suspicion->at);
}

std::vector<SpaceTimeSidePanel::EventRow> SpaceTimeSidePanel::collectEventRows() const {
    const sim::MessageTrace& trace = m_chart.trace();
    const TraceLayout& traceLayout = m_chart.traceLayout();
    std::vector<EventRow> result;
    for (const TraceAnnotation& note : traceLayout.annotations) {
        // Do not list a change of a node's actual state, such as being cut off, if it happened
        // before the time window began.
        const bool before =
            note.kind == TraceAnnotation::Kind::ActualState && note.at <= trace.window.from;
        if (note.kind != TraceAnnotation::Kind::LostProbe && !before) {
            const sim::HostId host = traceLayout.lanes[static_cast<std::size_t>(note.lane)].host;
            result.push_back(
                {note.at,
                 QStringLiteral("%1 %2").arg(m_model.nodeName(host),
                                             TraceText::formatAnnotation(m_model, trace, note)),
                 -1});
        }
    }
    for (std::size_t i = 0; i < traceLayout.arrows.size(); ++i) {
        const TraceArrow& arrow = traceLayout.arrows[i];
        if (arrow.role != ArrowRole::Unrelated && arrow.sent >= trace.window.from) {
            result.push_back({arrow.sent,
                              TraceText::formatMessageRow(m_model, trace.messages[arrow.message]),
                              static_cast<int>(i)});
        }
    }
    std::stable_sort(result.begin(), result.end(),
                     [](const EventRow& a, const EventRow& b) { return a.at < b.at; });
    result.resize(std::min(result.size(), std::size_t{kMaxSteps}));
    return result;
}

void SpaceTimeSidePanel::updateEventList() {
    std::vector<EventRow> now = collectEventRows();
    const auto same = [](const EventRow& a, const EventRow& b) {
        return a.at == b.at && a.text == b.text && a.arrow == b.arrow;
    };
    if (std::equal(now.begin(), now.end(), m_eventRows.begin(), m_eventRows.end(), same)) {
        return;
    }
    m_eventRows = std::move(now);
    m_list->clear();
    for (const EventRow& step : m_eventRows) {
        m_list->addItem(
            QStringLiteral("%1   %2").arg(TimeText::formatTimeValue(step.at), step.text));
    }
}

void SpaceTimeSidePanel::onTraceLayoutChanged() {
    const sim::MessageTrace& trace = m_chart.trace();
    const QString subject = m_model.nodeName(trace.window.subject);
    m_summary->setText(TraceText::formatSummary(m_model, trace, m_chart.traceLayout()));
    m_count->setText(tr("Nodes that report %1 as suspect (solid) or dead (dashed)").arg(subject));
    m_suspicionChart->setSeries(
        makeSuspicionSeries(m_chart.traceLayout().suspicionCounts, trace.until),
        toRunSeconds(trace.window.from), toRunSeconds(trace.window.to));
    m_legend->setSubject(subject);
    updateEventList();
    onFrame();
}

void SpaceTimeSidePanel::onFrame() {
    m_suspicionChart->setPlayhead(toRunSeconds(m_model.frame().now));
    const auto suspicion = lastSuspicionTime();
    m_lastSuspicionButton->setVisible(
        suspicion && (*suspicion < m_chart.windowStart() ||
                      *suspicion > m_chart.windowStart() + m_chart.windowDuration()));
}

}  // namespace swimscope::gui

#include "moc_space_time_side_panel.cpp"
