#include "engine/session/live/monitor/broadcast_guard.h"

#include <algorithm>

#include "engine/diagnosis/status/cluster_status.h"

namespace swimscope::session {

bool BroadcastGuard::applies(Situation situation) const {
    return situation.isUnknownProgram && !m_settings.alwaysPing;
}

bool BroadcastGuard::isObserving(Situation situation) const {
    if (m_settings.mode == AccessMode::Join) {
        return !situation.hasLocalNode &&
               m_outbox.connection().kind == events::ConnectionState::Kind::Refused;
    }
    return m_settings.mode == AccessMode::Observe;
}

void BroadcastGuard::detectMissingAcks(Situation situation) {
    if (situation.hasLocalNode) {
        m_hasMissedAcks = false;
    }
    if (m_hasMissedAcks || !isObserving(situation) || !applies(situation)) {
        return;
    }
    // The diagnosis of one node needs a ping series.
    const bool isDecided =
        std::ranges::count(m_analyzer.status().findings, diagnosis::CauseCode::UdpBlocked,
                           &diagnosis::Finding::cause) > 0;
    const bool haveAllFailed =
        m_analyzer.isUdpUnavailable() && (m_probes.liveCount() > 1 || isDecided);
    const bool hasOneFailed = isDecided && m_analyzer.hasNodeThatAcksOnlyPeers();
    const bool hasJoinCheckFailed =
        !m_probes.hasReceivedAck() &&
        m_outbox.connection().plan->hasRisk(events::JoinRisk::Kind::InboundUdp);
    m_hasMissedAcks = haveAllFailed || hasOneFailed || hasJoinCheckFailed;
}

StoppedProbes BroadcastGuard::selectStoppedProbes(Situation situation) const {
    if (!applies(situation)) {
        return StoppedProbes::None;
    }
    const bool isJoining = m_settings.mode == AccessMode::Join && !isObserving(situation);
    if (isJoining && (situation.hasLocalNode || !m_probes.arePingsStopped())) {
        return StoppedProbes::None;
    }
    if (m_hasMissedAcks) {
        return StoppedProbes::All;
    }
    return m_hasSeenBroadcast ? StoppedProbes::Routine : StoppedProbes::None;
}

bool BroadcastGuard::awaitsFirstAck(Situation situation) const {
    const bool areSeveralSilent = !m_probes.hasReceivedAck() && m_probes.liveCount() > 1;
    return areSeveralSilent && applies(situation) && isObserving(situation);
}

}  // namespace swimscope::session
