#include "engine/sim/timeline/trace_recorder.h"

#include <algorithm>

#include "engine/sim/limits.h"

namespace swimscope::sim {

namespace {

base::Instant subtractClamped(base::Instant when, base::Duration offset) {
    return when - std::min(offset, when - base::Instant{});
}

}  // namespace

void TraceRecorder::restart(const Timeline& timeline) {
    m_replayer.restart(timeline);
    m_collector = nullptr;
    m_done = false;
}

void TraceRecorder::syncWithTimeline(const Timeline& timeline) {
    if (!m_replayer.syncWithTimeline(timeline)) {
        restart(timeline);
    }
}

bool TraceRecorder::canReuseRun(const TraceWindow& window) const {
    return m_collector == nullptr
               ? m_replayer.position().at <= subtractClamped(window.from, kTraceLead)
               : window.subject == m_window.subject && window.from >= m_collector->startedAt();
}

void TraceRecorder::setWindow(const Timeline& timeline, const TraceWindow& window) {
    const bool reusable = canReuseRun(window);
    m_window = window;
    m_snapshot = nullptr;
    m_done = false;
    if (!reusable) {
        return restart(timeline);
    }
    if (m_collector != nullptr) {
        const base::Duration margin = std::max(window.to - window.from, kTraceLead);
        m_collector->discardBefore(subtractClamped(window.from, margin));
    }
    syncWithTimeline(timeline);
}

base::Instant TraceRecorder::recordingStart() const {
    return subtractClamped(m_window.from, kTraceLead);
}

RunGoal TraceRecorder::goal() const {
    return m_replayer.furthestSimulatedPosition().at <= m_window.to
               ? RunGoal::fromPosition(m_replayer.furthestSimulatedPosition())
               : RunGoal{m_window.to};
}

bool TraceRecorder::advance(std::uint64_t budget) {
    if (m_collector == nullptr) {
        const RunGoal start{std::min(recordingStart(), m_replayer.furthestSimulatedPosition().at)};
        if (!m_replayer.advance(start, budget)) {
            return false;
        }
        m_collector =
            std::make_unique<TraceCollector>(m_replayer.run()->cluster(), m_window.subject);
        m_replayer.run()->addListener(m_collector.get());
    }
    for (std::uint64_t i = 0; i < budget; ++i) {
        const bool reached =
            m_replayer.position().at > m_window.to || m_replayer.advance(goal(), 1);
        m_collector->update();
        if (reached) {
            m_done = true;
            return true;
        }
    }
    return false;
}

std::shared_ptr<const MessageTrace> TraceRecorder::snapshot() {
    if (m_done && m_snapshot != nullptr && !m_snapshot->progress &&
        m_snapshotChanges == m_collector->revision() &&
        m_snapshot->until == std::min(m_replayer.position().at, m_window.to)) {
        return m_snapshot;
    }
    auto result = std::make_shared<MessageTrace>();
    result->revision = ++m_revision;
    result->window = m_window;
    if (m_done) {
        result->until = std::min(m_replayer.position().at, m_window.to);
        m_collector->fillTrace(*result);
        m_snapshotChanges = m_collector->revision();
    } else {
        const double whole = base::toSeconds(
            std::min(m_window.to,
                     std::max(m_replayer.furthestSimulatedPosition().at, base::Instant{}))
                .time_since_epoch());
        const double done = base::toSeconds(m_replayer.position().at.time_since_epoch());
        result->progress = whole <= 0 ? 1 : std::clamp(done / whole, 0.0, 1.0);
    }
    m_snapshot = result;
    return m_snapshot;
}

}  // namespace swimscope::sim
