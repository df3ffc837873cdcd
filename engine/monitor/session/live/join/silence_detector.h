#pragma once

#include <cstdint>

#include "engine/monitor/session/live/join/join_state.h"
#include "engine/monitor/session/live/join/local_node.h"

namespace swimscope::session {

/// Determines why the local node receives no UDP packets from its peers: either only UDP is
/// blocked, or the node is isolated.
class SilenceDetector {
public:
    /// `now` is the start of the node. Both references must outlive the detector.
    SilenceDetector(base::Instant now, LocalNode& node, ClusterMonitor& monitor)
        : m_node(node), m_monitor(monitor), m_lastReceived(now) {}

    /// Records that a peer has responded to a poll over TCP.
    void handlePoll(base::Instant now) { m_lastPolled = now; }
    /// During a silence, pings and polls the peers, and refutes over TCP if UDP is blocked. Returns
    /// true if the node is isolated and must be replaced, because it marks all peers dead and would
    /// gossip that when it reconnects. Called about once per second.
    bool probeAndCheckIsolation(base::Instant now, const JoinStateInputs& inputs);
    /// Returns true if peers list the local node but no UDP packet has arrived from them recently,
    /// so probes succeed only over TCP.
    bool isUdpBlocked() const { return m_isUdpBlocked; }

private:
    /// Returns true if a poll has succeeded in the second half of the silence.
    bool isTcpWorking(const swim::Node& node) const;
    void pingRespondingPeers(base::Instant now);
    void refuteOverTcp(base::Instant now, const JoinStateInputs& inputs);

    LocalNode& m_node;
    ClusterMonitor& m_monitor;
    /// Number of UDP messages received from peers, and the time of the last one.
    std::uint64_t m_receivedCount = 0;
    base::Instant m_lastReceived{};
    base::Instant m_lastPolled{};
    base::Instant m_lastPollRequest{};
    bool m_isUdpBlocked = false;
};

}  // namespace swimscope::session
