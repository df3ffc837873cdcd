#include "engine/monitor/session/live/monitor/live_analyzer.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

/// A routine input rarely changes the status of a healthy cluster. Its evaluation waits this
/// many times longer than kEvaluateDelayFactor, which saves CPU time.
constexpr int kRoutineDelayFactor = 10;

/// Returns true for successful probes and for the inputs that the session repeats on every tick.
bool isRoutineInput(const diagnosis::Input& input) {
    if (const auto* ping = std::get_if<poller::PingCompleted>(&input)) {
        return ping->rtt && !ping->isLate;
    }
    if (const auto* link = std::get_if<poller::LinkProbed>(&input)) {
        return link->verdict == poller::LinkProbed::Verdict::Reachable;
    }
    if (const auto* inbound = std::get_if<diagnosis::InboundUdpChecked>(&input)) {
        return inbound->reachable;
    }
    const bool isSuccessfulProbe = std::holds_alternative<poller::ReverseProbeReceived>(input) ||
                                   std::holds_alternative<swim::ProbeAnswered>(input);
    const bool isRepeated = std::holds_alternative<diagnosis::UdpProbingChanged>(input) ||
                            std::holds_alternative<diagnosis::LocalAddressesFound>(input);
    return isSuccessfulProbe || isRepeated;
}

}  // namespace

LiveAnalyzer::LiveAnalyzer(base::Instant now, std::string_view application,
                           const Environment& environment, EventOutbox& outbox)
    : m_environment(environment),
      m_outbox(outbox),
      m_analyzer(diagnosis::knownProducts(), application),
      m_status(std::make_shared<const diagnosis::ClusterStatus>()),
      m_clocks(environment.clocksAt(now)) {}

void LiveAnalyzer::start(base::Instant now, const diagnosis::HistoryRestored& history) {
    recordAndApply(now, diagnosis::WallClockSynced{m_environment.clocksAt(now).wall});
    if (history != diagnosis::HistoryRestored()) {
        recordAndApply(now, history);
    }
    evaluate(now);
}

bool LiveAnalyzer::recordAndApply(base::Instant now, const diagnosis::Input& input) {
    if (recording::EntrySink* recorder = m_environment.recorder()) {
        // The wall time of a stopped clock would look like a setback of the system clock.
        recorder->add({now, m_environment.clocksAt(std::max(now, m_sessionTime)).wall, input});
    }
    return m_analyzer.apply(now, input);
}

void LiveAnalyzer::apply(base::Instant now, const diagnosis::Input& input) {
    if (isClosed()) {
        return;
    }
    if (recordAndApply(syncClocks(now), input)) {
        m_changed = true;
        scheduleEvaluation(now, m_status->headline.isHealthy() && isRoutineInput(input));
    }
}

bool LiveAnalyzer::acknowledge(base::Instant now, const std::string& subject, bool acknowledged) {
    const std::vector<diagnosis::Incident> incidents = listIncidents(*m_status);
    bool accepted = false;
    if (const diagnosis::Incident* incident = findIncident(incidents, subject)) {
        accepted = acknowledged ? incident->isActive()
                                : std::ranges::any_of(incident->findings,
                                                      &diagnosis::Finding::isAcknowledged);
    } else if (const diagnosis::MemberStatus* node = m_status->find(subject)) {
        accepted =
            acknowledged ? node->verdict() == diagnosis::Verdict::Dead : node->isAcknowledged();
    }
    apply(now, diagnosis::Acknowledged{subject, acknowledged});
    evaluate(now);
    return accepted;
}

void LiveAnalyzer::scheduleEvaluation(base::Instant now, bool isRoutine) {
    const int factor = kEvaluateDelayFactor * (isRoutine ? kRoutineDelayFactor : 1);
    const base::Instant due =
        now + std::clamp(factor * m_evaluationTime, m_delay, kMaxEvaluateDelay);
    m_deadline = std::min(due, m_deadline.value_or(due));
}

void LiveAnalyzer::evaluate(base::Instant now) {
    m_deadline.reset();
    if (m_phase == Phase::CatchingUp || m_isHeld || isClosed()) {
        return;
    }
    const base::Instant analyzerTime = syncClocks(now);
    const base::Duration start = m_environment.cpuTime();
    diagnosis::ClusterStatusRef status = m_analyzer.evaluate(analyzerTime);
    m_evaluationTime = m_environment.cpuTime() - start;
    std::vector<events::SessionEvent> changes;
    std::ranges::move(m_analyzer.takeChanges(), std::back_inserter(changes));
    std::ranges::move(m_analyzer.takeFindingEvents(), std::back_inserter(changes));
    std::ranges::move(m_analyzer.takeSuspicionChanges(), std::back_inserter(changes));
    const bool idle = m_changed && changes.empty();
    m_changed = false;
    m_delay = idle ? std::min(2 * m_delay, kTickInterval) : kEvaluateDelay;
    if (!changes.empty()) {
        m_outbox.flushJournal().setNextStatus(status);
    }
    for (events::SessionEvent& change : changes) {
        m_outbox.report(std::move(change));
    }
    if (status != m_status || !changes.empty()) {
        m_status = std::move(status);
        m_outbox.report(events::StatusEvaluated{m_status});
    }
}

void LiveAnalyzer::setHeld(base::Instant now, bool isHeld) {
    m_isHeld = isHeld;
    evaluateIfChanged(now);
}

void LiveAnalyzer::tick(base::Instant now) {
    if (m_phase != Phase::Running) {
        return;
    }
    if (!m_status->headline.isHealthy()) {
        scheduleEvaluation(now, /*isRoutine=*/false);
    } else if (now >= m_status->at + kHealthyInterval) {
        // Each event already causes the cluster status to be recomputed. This periodic evaluation
        // only detects nodes that have stopped responding. Those timeouts are long in a healthy
        // cluster, so it can run less often.
        evaluate(now);
    }
}

void LiveAnalyzer::pause(base::Instant now) {
    if (m_phase == Phase::Running) {
        apply(now, diagnosis::PollingPaused{});
        evaluate(now);
        m_phase = Phase::Paused;
    }
}

void LiveAnalyzer::beginCatchUp(base::Instant now) {
    if (m_phase == Phase::Paused) {
        m_phase = Phase::CatchingUp;
        apply(now, diagnosis::SystemResumed{});
    }
}

void LiveAnalyzer::endRound(base::Instant now, bool isPaused) {
    if (m_phase == Phase::CatchingUp) {
        m_phase = Phase::Running;
        if (isPaused) {
            pause(now);
        } else {
            apply(now, diagnosis::PollingPaused{false});
        }
    }
}

base::Instant LiveAnalyzer::syncClocks(base::Instant now) {
    m_sessionTime = now;
    if (m_phase == Phase::Paused) {
        return m_now;
    }
    m_now = std::max(m_now, now);
    const ClockReading reading = m_environment.clocksAt(m_now);
    if (m_clocks.detectSuspend(reading)) {
        recordAndApply(m_now, diagnosis::SystemResumed{});
    }
    if (m_clocks.detectWallClockJump(reading)) {
        recordAndApply(m_now, diagnosis::WallClockSynced{reading.wall});
    }
    return m_now;
}

void LiveAnalyzer::reportFinalLeave(base::Instant now) {
    if (m_phase != Phase::Closed) {
        return;
    }
    m_sessionTime = now;
    // The analyzer's clock has stopped with the polls, whose results would otherwise be stale.
    recordAndApply(m_now, diagnosis::LocalNodeLeft{});
    m_status = m_analyzer.evaluate(m_now);
    m_outbox.report(events::StatusEvaluated{m_status});
}

void LiveAnalyzer::close(base::Instant now) {
    if (!isClosed()) {
        m_isHeld = false;
        evaluate(now);
        m_phase = m_phase == Phase::CatchingUp ? Phase::Abandoned : Phase::Closed;
    }
}

}  // namespace swimscope::session
