#pragma once

#include <cstdint>

#include "engine/session/live/join/join_action.h"
#include "engine/session/live/join/join_state.h"

namespace swimscope::session {

/// Determines why the local node receives no UDP packets from its peers: either only UDP is
/// blocked, or the node is isolated.
class SilenceDetector {
public:
    explicit SilenceDetector(JoinActions& actions) : m_actions(actions) {}

    void handleRestart(base::Instant now);
    /// Records that a peer has responded to a poll over TCP.
    void handlePoll(base::Instant now) { m_lastPolled = now; }
    /// Returns true if the node must be restarted with an empty member list. An isolated node marks
    /// all peers dead and would gossip that when it reconnects. Called about once per second.
    bool detectIsolation(const JoinContext& context, const JoinStateInputs& inputs);
    /// Returns true if a poll has succeeded in the second half of the silence.
    bool isTcpWorking(const swim::Node& node) const;
    /// Returns true if peers list the local node but no UDP packet has arrived from them recently,
    /// so probes succeed only over TCP.
    bool isUdpBlocked() const { return m_isUdpBlocked; }

private:
    void pingRespondingPeers(const JoinContext& context);
    void refuteOverTcp(const swim::Node& node, const JoinStateInputs& inputs);

    JoinActions& m_actions;
    /// Number of UDP messages received from peers, and the time of the last one.
    std::uint64_t m_receivedCount = 0;
    base::Instant m_lastReceived{};
    base::Instant m_lastPolled{};
    base::Instant m_lastPollRequest{};
    bool m_isUdpBlocked = false;
};

}  // namespace swimscope::session
