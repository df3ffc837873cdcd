#pragma once

#include "engine/monitor/session/live/join/join_inbox.h"
#include "engine/monitor/session/live/join/local_node.h"
#include "engine/monitor/session/live/join/peer_tracker.h"

namespace swimscope::session {

/// ID of the leave that the session submits to the local node.
inline constexpr swim::CommandId kLeaveId = kInternalIds + 1;

struct LeaveProgress {
    /// The node's own result. It shows only that the leave message was sent. `elapsed` is unset if
    /// there was no peer to notify.
    swim::CommandResult result;
    /// See PeerTracker::isLeaveAck().
    bool isAcked = false;
};

/// Makes `node` leave, and then waits up to kLeaveAckTimeout for an acknowledgment. All references
/// must outlive the task.
///
/// If the cluster has refused the node, no leave message is sent, because the cluster may already
/// list the name. If that entry belongs to another node, a leave intent would remove that node. If
/// the entry is from an earlier leave, the intent would be a duplicate (protocol.md 8.5).
io::Task<LeaveProgress> leaveGracefully(LocalNode& node, const PeerTracker& peers, JoinInbox& inbox,
                                        bool isRefused);

}  // namespace swimscope::session
