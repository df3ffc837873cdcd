#pragma once

#include <cstdint>
#include <string>

#include "engine/apps/app_protocol.h"
#include "engine/session/live/join/join_action.h"
#include "engine/session/session.h"

namespace swimscope::session {

/// Determines before a join how the local node must present itself, so that it does not harm the
/// application. Performs no I/O.
///
/// - A plain program passes the metadata and the ack payload of every peer to its own parser, which
///   may panic. The check reads the metadata from the first member list, and pings the nodes until
///   one acks. The local node then uses the same formats. If only one of the two is JSON or msgpack
///   and the other is empty, it uses that format for both. An unknown format causes a warning, and
///   the join follows after kJoinWarningDelay.
/// - An Alertmanager replica delays its notifications by 15 s for each peer whose name sorts before
///   its own (protocol.md 9). The local node therefore takes a name that sorts last.
class AppCheck {
public:
    /// Both references must outlive the check.
    AppCheck(const LiveSettings& settings, JoinActions& actions)
        : m_settings(settings), m_actions(actions) {}

    /// Checks the first member list of a peer, and ignores later ones until reset().
    void handleView(base::Instant now, const poller::MemberView& view);
    /// Handles the payload of a UDP ack from a node that runs the application.
    void handleAck(base::Instant now, base::BytesView payload);
    /// Ends the waits that have expired. Call this about once per second.
    void tick(base::Instant now);
    /// Ends the delay after a warning.
    void skipDelay();
    /// Makes the next member list count as the first, unless a check is in progress.
    void reset();

    bool isBlockingJoin() const {
        return m_state == State::AwaitingAck || m_state == State::Warned;
    }
    /// Returns true during the delay after a warning.
    bool isDelayingJoin() const { return m_state == State::Warned; }
    apps::PayloadFormats formats() const;
    /// Returns the configured name, or a name that sorts after all Alertmanager replicas.
    std::string nodeName() const;

private:
    enum class State : std::uint8_t { AwaitingList, AwaitingAck, Warned, Done };

    void finishSampling(base::Instant now);

    const LiveSettings& m_settings;
    JoinActions& m_actions;
    State m_state = State::AwaitingList;
    /// End of AwaitingAck or Warned.
    base::Instant m_deadline{};
    /// The formats that the peers use.
    apps::PayloadFormat m_meta = apps::PayloadFormat::Empty;
    apps::PayloadFormat m_ack = apps::PayloadFormat::Empty;
    /// The name of the Alertmanager replica that sorts last. Empty for other applications.
    std::string m_lastReplica;
};

}  // namespace swimscope::session
