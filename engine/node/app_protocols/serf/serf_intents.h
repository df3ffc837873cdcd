#pragma once

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/serf/lamport.h"
#include "engine/node/app_protocols/serf/rebroadcast_queue.h"
#include "engine/node/app_protocols/serf/serf_members.h"

namespace swimscope::app_protocols {

/// Exchanges Serf's join and leave intents and runs the local node's graceful leave (protocol.md
/// 8.3 and 8.5). Methods without a time use the time of the previous call.
class SerfIntents {
public:
    /// Messages to send are added to `broadcasts` and `output`, which must outlive this object.
    SerfIntents(const std::string& nodeName, RebroadcastQueue& broadcasts, AppOutput& output)
        : m_nodeName(nodeName), m_broadcasts(broadcasts), m_output(output), m_members(nodeName) {}

    void handleEvent(base::Instant now, const swim::Event& event);
    /// Handle a message including its type byte. Return false if it is malformed.
    bool handleLeave(base::BytesView bytes);
    bool handleJoin(base::BytesView bytes);
    /// Call after messages were taken from the broadcast queue.
    void checkLeaveBroadcast();

    void writeState(SerfPushPull& state);
    void mergeState(const SerfPushPull& state);
    std::uint64_t lamportTime() const { return m_clock.now(); }
    void mergeLamportTime(std::uint64_t peerTime) { m_clock.advanceTo(peerTime); }

    // See AppProtocol.
    bool beginLeave(base::Instant now, bool hasReachablePeers);
    bool isReadyToLeave() const { return m_leave == LeaveState::Ready; }
    std::optional<base::Instant> deadline() const;
    void expire(base::Instant now);

    const SerfMembers& members() const { return m_members; }
    /// Appends the status changes since the last call to the output.
    void flushChanges() { m_members.takeChanges(m_output.events); }

private:
    /// Progress of a graceful leave. NameConflict means that another node already uses the local
    /// node's name. No join or leave intents are sent in that state, because peers would apply them
    /// to the other node.
    enum class LeaveState { NotLeaving, NameConflict, Broadcasting, Pausing, Ready };

    void handleNameTaken(bool isTaken);
    void applyIntentAction(SerfMembers::IntentAction action, base::BytesView message);
    void broadcastJoinIntent();
    /// Queues the leave intent for gossip and sends the same bytes directly to live members.
    void sendLeaveIntent();

    std::string m_nodeName;
    RebroadcastQueue& m_broadcasts;
    AppOutput& m_output;
    base::Instant m_now{};
    SerfMembers m_members;
    LamportClock m_clock;
    LeaveState m_leave = LeaveState::NotLeaving;
    base::Instant m_leaveUntil{};
    bool m_leaveBroadcastDone = false;
};

}  // namespace swimscope::app_protocols
