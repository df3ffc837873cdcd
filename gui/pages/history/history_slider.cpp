#include "gui/pages/history/history_slider.h"

#include <QCoreApplication>
#include <algorithm>
#include <utility>

#include "engine/monitor/recording/timeline/recorded_incident.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/history/history_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/widgets/style/severity_glyph.h"

namespace swimscope::gui {
namespace {

/// The slider's values are the coordinates of a recording::WallTimeScale from 0 to this number.
constexpr int kHistorySliderMaximum = 1'000'000'000;

/// Connects a TimeSlider to a HistoryModel. It is a child of the slider.
class HistoryBinding final : public QObject {
    Q_DECLARE_TR_FUNCTIONS(HistoryBinding)

public:
    HistoryBinding(HistoryModel& history, std::function<void(bool)> stepToEvent, QWidget* parent);
    TimeSlider* slider() const { return m_slider; }

private:
    int toValue(base::WallTime time) const { return qRound(m_scale.toX(time)); }
    base::WallTime toTime(int value) const { return m_scale.toTime(value); }
    void showOutline();
    void showCursor();
    void seek(int value);
    void step(TimeSlider::Step size, bool forward);

    HistoryModel& m_history;
    std::function<void(bool)> m_stepToEvent;
    TimeSlider* m_slider;
    recording::WallTimeScale m_scale;
    HistoryModel::SummaryRef m_outline;
    /// The incident of each mark. Points into m_outline.
    std::vector<recording::RecordedIncident> m_marked;
};

/// Returns the first finding with a confirmed cause, or else the first symptom.
const recording::FindingSpan& findMarkedSpan(const recording::RecordedIncident& incident) {
    return *std::ranges::min(incident.spans, {}, [](const recording::FindingSpan* span) {
        return isSymptom(span->finding.cause);
    });
}

HistoryBinding::HistoryBinding(HistoryModel& history, std::function<void(bool)> stepToEvent,
                               QWidget* parent)
    : m_history(history), m_stepToEvent(std::move(stepToEvent)) {
    m_slider =
        new TimeSlider([this](int value) { return TextFormat::shortTime(toTime(value)); }, parent);
    m_slider->setObjectName(QStringLiteral("historySlider"));
    m_slider->setAccessibleName(tr("Recorded time"));
    setParent(m_slider);
    connect(&history, &HistoryModel::infoChanged, this, &HistoryBinding::showOutline);
    connect(&history, &HistoryModel::selectionChanged, this, &HistoryBinding::showOutline);
    connect(&history, &HistoryModel::cursorChanged, this, &HistoryBinding::showCursor);
    connect(m_slider, &TimeSlider::valueChanged, this, &HistoryBinding::seek);
    connect(m_slider, &TimeSlider::stepRequested, this, &HistoryBinding::step);
    connect(m_slider, &TimeSlider::endRequested, &history, &HistoryModel::goLive);
    connect(m_slider, &TimeSlider::sliderReleased, this, [this] {
        seek(m_slider->value());
        showOutline();
    });
    connect(m_slider, &TimeSlider::markClicked, this, [this](std::size_t index) {
        m_history.seek(findMarkedSpan(m_marked[index]).detectedAt);
    });
    showOutline();
}

void HistoryBinding::showOutline() {
    m_slider->setEnabled(m_history.isAvailable());
    // During a drag, a growing recording would move under the pointer.
    if (m_slider->isSliderDown()) {
        return;
    }
    m_outline = m_history.outline();
    m_scale = {m_history.range(), 0, kHistorySliderMaximum, m_history.gaps()};
    std::vector<TimeSlider::Span> spans;
    for (recording::TimeRange period : m_outline->observed) {
        // The outline is reloaded less often than the recording grows.
        if (period.until == m_outline->range.until) {
            period.until = base::WallTime::max();
        }
        if (overlaps(period, m_scale.range)) {
            spans.push_back({toValue(period.from), toValue(period.until)});
        }
    }
    m_slider->setSpans(std::move(spans));
    std::vector<TimeSlider::Mark> marks;
    m_marked = recording::listIncidents(*m_outline, m_scale.range);
    std::erase_if(m_marked, [](const auto& incident) {
        return incident.severity == diagnosis::Severity::Info;
    });
    std::ranges::stable_sort(
        m_marked, {}, [](const auto& incident) { return findMarkedSpan(incident).time.from; });
    for (const recording::RecordedIncident& incident : m_marked) {
        marks.push_back(
            {toValue(findMarkedSpan(incident).time.from), severityGlyph(incident.severity)});
    }
    m_slider->setMarks(std::move(marks), [this](std::size_t index) {
        const recording::RecordedIncident& incident = m_marked[index];
        const recording::FindingSpan& span = findMarkedSpan(incident);
        QString text = tr("%1 at %2: %3", "severity, time, finding")
                           .arg(FindingsModel::severityLabel(span.finding.severity),
                                TextFormat::shortTime(span.time.from),
                                translateCapitalized(span.finding.text));
        if (incident.heading != span.finding.text) {
            text.prepend(translateCapitalized(incident.heading) + QLatin1Char('\n'));
        }
        return text;
    });
    showCursor();
}

void HistoryBinding::showCursor() {
    m_slider->showValue(toValue(m_history.cursor().value_or(base::WallTime::max())),
                        kHistorySliderMaximum);
}

void HistoryBinding::seek(int value) {
    if (value == kHistorySliderMaximum && !m_slider->isSliderDown() && m_history.isFollowingEnd()) {
        m_history.goLive();
    } else {
        m_history.seek(toTime(value));
    }
}

void HistoryBinding::step(TimeSlider::Step size, bool forward) {
    if (size == TimeSlider::Step::Single) {
        m_stepToEvent(forward);
    } else if (m_history.cursor() || !forward) {
        const std::chrono::seconds distance(size == TimeSlider::Step::Page ? 60 : 1);
        m_history.seek(m_history.cursor().value_or(m_scale.range.until) +
                       (forward ? distance : -distance));
    }
}

}  // namespace

TimeSlider* makeHistorySlider(HistoryModel& history, std::function<void(bool)> stepToEvent,
                              QWidget* parent) {
    return (new HistoryBinding(history, std::move(stepToEvent), parent))->slider();
}

}  // namespace swimscope::gui
