#include "engine/monitor/session/live/join/silence_detector.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/live/join/peer_tracker.h"
#include "engine/node/swim/limits.h"
#include "engine/node/swim/membership/member_table.h"
#include "engine/node/wire/message.h"

namespace swimscope::session {

namespace {

/// Number of peers to ping when the local node has stopped receiving packets. One peer is not
/// enough, because UDP to that peer might be blocked.
constexpr std::uint32_t kSilencePingCount = 3;

/// Counts received acks and gossip. Pings are excluded because the session's own poller also pings
/// the local node.
std::uint64_t countReceivedMessages(const swim::Counters& counters) {
    using wire::MessageType;
    std::uint64_t received = 0;
    for (const auto type : {MessageType::Ack, MessageType::Suspect, MessageType::Alive,
                            MessageType::Dead, MessageType::User}) {
        received += counters.messages[static_cast<std::size_t>(type)];
    }
    return received;
}

base::Duration isolationTimeout(const swim::Node& node) {
    return std::max<base::Duration>(kIsolationTimeout, 3 * node.options().probeInterval);
}

}  // namespace

bool SilenceDetector::isTcpWorking(const swim::Node& node) const {
    return m_lastPolled > m_lastReceived + isolationTimeout(node) / 2;
}

bool SilenceDetector::probeAndCheckIsolation(base::Instant now, const JoinStateInputs& inputs) {
    const swim::Node& node = m_node.node();
    const std::uint64_t received = countReceivedMessages(node.counters());
    // No traffic is expected until a peer lists the local node.
    if (received != m_receivedCount || (received == 0 && inputs.listedBy == 0)) {
        m_receivedCount = received;
        m_lastReceived = now;
        m_isUdpBlocked = false;
        return false;
    }
    const base::Duration silence = now - m_lastReceived;
    if (inputs.listedBy > 0 && node.liveCount() > 2 * (inputs.observers + 1) &&
        silence >= std::max(kIsolationTimeout / 2, 2 * node.options().probeInterval)) {
        pingRespondingPeers(now);
    }
    // Poll over TCP now, because the next regular poll may come after the isolation timeout.
    const base::Instant halfway = m_lastReceived + isolationTimeout(node) / 2;
    if (inputs.livePeers > 0 && now > halfway &&
        std::max(m_lastPolled, m_lastPollRequest) <= halfway) {
        m_lastPollRequest = now;
        m_monitor.pollNow(now);
    }
    if (silence < isolationTimeout(node)) {
        return false;
    }
    const bool isMember = inputs.livePeers > 0 && inputs.listedBy + inputs.suspectedBy > 0;
    if (!isMember) {
        m_isUdpBlocked = false;
    } else if (isTcpWorking(node)) {
        m_isUdpBlocked = true;
    }
    if (m_isUdpBlocked) {
        // TCP probes still succeed, so the node suspects no peer and needs no restart.
        refuteOverTcp(now, inputs);
        return false;
    }
    // If the node has never received anything, it has not lost a working connection. If there is
    // only one peer, no third node could receive the false messages.
    const auto counts = node.countByState();
    return received > 0 && counts[static_cast<std::size_t>(swim::State::Alive)] +
                                   counts[static_cast<std::size_t>(swim::State::Suspect)] >=
                               3;
}

/// If most members are down, all regular probes may go to dead members. Without these extra pings
/// to peers that respond to polls, the node would wrongly conclude that it is isolated.
void SilenceDetector::pingRespondingPeers(base::Instant now) {
    const swim::MemberTable& table = m_node.node().table();
    std::uint32_t remaining = kSilencePingCount;
    for (const diagnosis::MemberStatus& member : m_monitor.status().members) {
        const swim::Slot row =
            isRespondingPeer(member, m_node.setup().name) && !member.nodeVerdict().indirect
                ? table.find(member.name())
                : swim::MemberTable::kNone;
        if (row != swim::MemberTable::kNone && table.state(row) == swim::State::Alive) {
            m_node.submit(now, kInternalIds, swim::SendPing{std::string(member.name())});
            --remaining;
            if (remaining == 0) {
                return;
            }
        }
    }
}

/// Refutes through push/pull, because UDP delivers neither the suspicion nor the refutation.
void SilenceDetector::refuteOverTcp(base::Instant now, const JoinStateInputs& inputs) {
    const swim::Node& node = m_node.node();
    const swim::Slot self = node.table().find(inputs.name);
    if (inputs.suspectedBy > 0 && self != swim::MemberTable::kNone &&
        node.table().incarnation(self) == inputs.suspectedIncarnation) {
        m_node.submit(now, kInternalIds,
                      swim::UpdateNode{.pushPulls = swim::kAnnouncementPushPulls});
    }
}

}  // namespace swimscope::session
