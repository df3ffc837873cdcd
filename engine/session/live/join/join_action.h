#pragma once

#include <cstdint>
#include <variant>
#include <vector>

#include "engine/diagnosis/cluster_status_ref.h"
#include "engine/poller/command.h"
#include "engine/session/live/event_outbox.h"
#include "engine/swim/node.h"

namespace swimscope::session {

/// The time of an input to the JoinMachine and the state that the machine may read while it handles
/// that input.
struct JoinContext {
    base::Instant now;
    const swim::Node& node;
    const diagnosis::ClusterStatus& status;
};

/// IDs of the JoinMachine's own commands to the local node.
inline constexpr swim::CommandId kSeedJoinId = kInternalIds + 1;
inline constexpr swim::CommandId kLeaveId = kInternalIds + 2;
inline constexpr swim::CommandId kOwnerPingId = kInternalIds + 3;

/// Submits a command to the local node.
struct NodeCommand {
    swim::Command command;
    swim::CommandId id = kInternalIds;
};
/// Starts a poll round now, with the local node's current keys.
struct PollNow {};
/// Asks the Serf agent at `agent` for its record of the member that has the local node's name.
struct LookUpName {
    base::Endpoint agent;
    std::uint64_t queryLTime = 0;
};
/// Reports events::SessionStarted again if the application has become known.
struct ReportStarted {};

/// A request of the JoinMachine. LocalNode performs the actions in order.
using JoinAction = std::variant<NodeCommand, poller::PollerCommand, PollNow, LookUpName,
                                ReportStarted, events::SessionEvent>;
using JoinActions = std::vector<JoinAction>;

inline events::SessionEvent makeFailure(swim::CommandId id, base::LocalizedText reason) {
    return swim::CommandResult{id, /*final=*/true, /*ok=*/false, std::move(reason), {}};
}

}  // namespace swimscope::session
