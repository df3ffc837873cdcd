#include "engine/monitor/session/live/join/graceful_leave.h"

#include <utility>

#include "engine/monitor/session/limits.h"
#include "engine/node/swim/limits.h"

namespace swimscope::session {

io::Task<LeaveProgress> leaveGracefully(LocalNode& node, const PeerTracker& peers, JoinInbox& inbox,
                                        bool isRefused) {
    swim::Leave command{.pushPulls = swim::kAnnouncementPushPulls, .silent = isRefused};
    if (!isRefused) {
        command.priorityPeers = peers.selectLeaveRecipients(node.filter());
    }
    node.submit(inbox.now(), kLeaveId, std::move(command));

    std::optional<swim::CommandResult> sent;
    bool isAcked = false;
    base::Instant deadline = base::Instant::max();
    while (!sent || (sent->elapsed && !isAcked)) {
        const std::optional<JoinInput> input = co_await inbox.receiveAny(deadline);
        if (!input) {
            break;
        }
        const auto* exchange = std::get_if<swim::PushPullDone>(&*input);
        const auto* result = std::get_if<swim::CommandResult>(&*input);
        if (exchange && peers.isLeaveAck(node.node(), *exchange)) {
            isAcked = true;
        } else if (result && result->id == kLeaveId) {
            sent = *result;
            deadline = inbox.now() + kLeaveAckTimeout;
        }
    }
    co_return LeaveProgress{*sent, isAcked};
}

}  // namespace swimscope::session
