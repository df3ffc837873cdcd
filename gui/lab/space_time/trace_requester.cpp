#include "gui/lab/space_time/trace_requester.h"

#include <algorithm>

#include "gui/lab/space_time/space_time_scale.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

/// Minimum time between requests to the simulator for the messages in the displayed time window.
constexpr int kMinRequestIntervalMs = 500;
/// While the time window follows playback, this fraction of the window lies before the current
/// time.
constexpr double kPastFraction = 0.8;
/// While the time window follows playback, its messages are requested again once the simulation has
/// advanced by this fraction of the window's duration.
constexpr double kRefreshThreshold = 0.01;

}  // namespace

TraceRequester::TraceRequester(LabModel& model) : m_model(model) {
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &TraceRequester::sendRequest);
}

void TraceRequester::setActive(bool active) {
    m_active = active;
    if (active) {
        return scheduleRequest();
    }
    m_timer.stop();
    if (m_model.hasNodes() && !m_model.frame().live) {
        m_model.requestCommand(sim::StopTrace{});
    }
}

void TraceRequester::setSubject(sim::HostId subject) {
    m_subject = subject;
    scheduleRequest();
}

void TraceRequester::setWindow(base::Instant from, base::Duration duration) {
    m_fixedStart = from;
    m_duration = duration;
    scheduleRequest();
}

void TraceRequester::setDuration(base::Duration duration) {
    if (m_fixedStart) {
        m_fixedStart = start() + m_duration / 2 - duration / 2;
    }
    m_duration = duration;
    scheduleRequest();
}

void TraceRequester::followPlayhead() {
    m_fixedStart.reset();
    scheduleRequest();
}

void TraceRequester::refreshIfOutdated() {
    const sim::LabFrame& frame = m_model.frame();
    const bool hasMoved =
        std::chrono::abs(frame.now - m_requestedAt) > m_duration * kRefreshThreshold;
    if (frame.branch != m_requestedBranch || (isFollowingPlayhead() && hasMoved)) {
        scheduleRequest();
    }
}

base::Instant TraceRequester::start() const {
    const base::Duration past = scaleDuration(m_duration, kPastFraction);
    return std::max(m_fixedStart.value_or(m_model.frame().now - past), base::Instant{});
}

void TraceRequester::scheduleRequest() {
    Q_EMIT changed();
    if (!m_active || m_timer.isActive()) {
        return;
    }
    const qint64 elapsedMs =
        m_sinceRequest.isValid() ? m_sinceRequest.elapsed() : kMinRequestIntervalMs;
    if (elapsedMs >= kMinRequestIntervalMs) {
        sendRequest();
    } else {
        m_timer.start(static_cast<int>(kMinRequestIntervalMs - elapsedMs));
    }
}

void TraceRequester::sendRequest() {
    const sim::LabFrame& frame = m_model.frame();
    if (m_subject == sim::kNoHost || frame.live) {
        return;
    }
    m_sinceRequest.restart();
    m_requestedAt = frame.now;
    m_requestedBranch = frame.branch;
    m_model.requestCommand(sim::StartTrace{start(), start() + m_duration, m_subject});
}

}  // namespace swimscope::gui

#include "moc_trace_requester.cpp"
