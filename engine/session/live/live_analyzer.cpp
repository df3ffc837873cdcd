#include "engine/session/live/live_analyzer.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

LiveAnalyzer::LiveAnalyzer(net::Loop& loop, const std::string& file, EventHandler onEvent)
    : m_loop(loop),
      m_file(file),
      m_report(std::move(onEvent)),
      m_status(std::make_shared<const diagnosis::ClusterStatus>()),
      m_clocks(readClocks(loop.now())) {}

void LiveAnalyzer::start() {
    m_analyzer.apply(m_loop.now(), diagnosis::WallClockSynced{std::chrono::system_clock::now()});
    restore();
    // Compute the cluster status now, so that the members loaded from the state file are available
    // as targets for the first poll round.
    evaluate();
}

void LiveAnalyzer::restore() {
    const auto members = m_file.read();
    if (!members) {
        m_report(events::SessionNotice{events::SessionNotice::Severity::Warning,
                                       members.error().phrase()});
    } else if (!members->empty()) {
        m_analyzer.apply(m_loop.now(), diagnosis::MembersRestored{*members});
    }
}

void LiveAnalyzer::apply(base::Instant now, const diagnosis::Input& input) {
    if (m_analyzer.apply(syncClocks(now), input)) {
        m_changed = true;
        scheduleEvaluation();
    }
}

bool LiveAnalyzer::acknowledge(const std::string& member, bool acknowledged) {
    const diagnosis::MemberStatus* node = m_status->find(member);
    const bool accepted = node && (acknowledged ? node->verdict() == diagnosis::Verdict::Dead
                                                : node->isAcknowledged());
    apply(diagnosis::NodeAcknowledged{member, acknowledged});
    evaluate();
    return accepted;
}

void LiveAnalyzer::scheduleEvaluation() {
    if (std::exchange(m_scheduled, true)) {
        return;
    }
    m_loop.after(std::clamp(kEvaluateDelayFactor * m_evaluationTime, m_delay, kMaxEvaluateDelay),
                 [weak = std::weak_ptr<LiveAnalyzer*>(m_alive)] {
                     if (const auto alive = weak.lock()) {
                         (*alive)->evaluate();
                     }
                 });
}

void LiveAnalyzer::evaluate() {
    m_scheduled = false;
    if (m_closed) {
        return;
    }
    const base::Duration before = threadCpuTime();
    diagnosis::ClusterStatusRef status = m_analyzer.evaluate(syncClocks(m_loop.now()));
    std::vector<diagnosis::Change> changes = m_analyzer.takeChanges();
    std::vector<diagnosis::SuspectedNode> suspicions = m_analyzer.takeSuspicionChanges();
    const bool idle = std::exchange(m_changed, false) && changes.empty() && suspicions.empty();
    m_delay = idle ? std::min(2 * m_delay, kTickInterval) : kEvaluateDelay;
    for (diagnosis::Change& change : changes) {
        m_report(std::move(change));
    }
    for (diagnosis::SuspectedNode& suspicion : suspicions) {
        m_report(std::move(suspicion));
    }
    if (status != m_status) {
        m_status = std::move(status);
        m_report(events::StatusUpdated{m_status});
    }
    m_evaluationTime = threadCpuTime() - before;
}

void LiveAnalyzer::tick() {
    if (m_closed) {
        return;
    }
    if (!m_status->headline.healthy) {
        scheduleEvaluation();
    } else if (m_loop.now() >= m_status->at + kHealthyInterval) {
        // Each event already causes the cluster status to be recomputed. This periodic evaluation
        // only detects nodes that have stopped responding. Those timeouts are long in a healthy
        // cluster, so it can run less often.
        evaluate();
    }
    if (m_loop.now() - m_lastSave >= kSaveInterval) {
        m_lastSave = m_loop.now();
        save();
    }
}

base::Instant LiveAnalyzer::syncClocks(base::Instant now) {
    m_now = std::max(m_now, now);
    const ClockReading reading = readClocks(m_now);
    if (m_clocks.detectSuspend(reading)) {
        m_analyzer.apply(m_now, diagnosis::SystemResumed{});
    }
    if (m_clocks.detectWallClockJump(reading)) {
        m_analyzer.apply(m_now, diagnosis::WallClockSynced{reading.wall});
    }
    return m_now;
}

void LiveAnalyzer::close() {
    if (!m_closed) {
        evaluate();
        save();
        m_closed = true;
    }
}

void LiveAnalyzer::save() {
    if (!m_file.isEnabled()) {
        return;
    }
    const base::Status written = m_file.write(m_analyzer.saveMembers());
    if (!written && !std::exchange(m_writeFailed, true)) {
        m_report(events::SessionNotice{events::SessionNotice::Severity::Warning,
                                       written.error().phrase()});
    }
}

}  // namespace swimscope::session
