#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/common/base/phrase.h"
#include "engine/common/base/shared.h"
#include "engine/common/base/time.h"
#include "engine/monitor/events/join_plan.h"

/// Access mode and connection state of a live session.
namespace swimscope::events {

/// Determines what a session may send. Each mode allows everything that the previous mode allows.
/// ObserveTcp fetches member lists and pings only nodes that do not respond. Observe pings all
/// nodes. This slightly affects the cluster, because a broadcast that is piggybacked on an ack uses
/// up one of its retransmissions. Neither mode announces the local node. Join makes the local node
/// a member that peers list and probe.
enum class AccessMode : std::uint8_t { ObserveTcp, Observe, Join };
/// Returns "observe-tcp", "observe" or "join".
const char* accessModeName(AccessMode mode);
std::optional<AccessMode> parseAccessMode(std::string_view name);

/// Connection state of the session. Emitted on every change.
struct ConnectionState {
    enum class Kind : std::uint8_t {
        Observing,   ///< Polling the cluster without joining it.
        Connecting,  ///< No member has responded yet.
        Joining,     ///< A member has responded, but none lists the local node yet.
        Joined,      ///< Peers list the local node as alive.
        /// The join waits for the user's consent (see `plan`), or peers respond but their member
        /// lists still do not include the local node.
        Refused,
        Alone,    ///< The local node is the only live member.
        Offline,  ///< This host has no network connection.
        Leaving,
        Left,
        /// The connection to a remote engine is broken, and the session is retrying. The cluster
        /// status is paused until new data arrives.
        Reconnecting,
        /// The user has stopped the local node with session::SetFaultCommand.
        Crashed,
        Frozen,
    };
    /// A change to the remote host that needs the user's approval.
    enum class Approval : std::uint8_t { None, Upload, DebugContainer };
    /// The mode in effect. It differs from the requested one after a join has failed.
    AccessMode mode = AccessMode::ObserveTcp;
    Kind kind = Kind::Observing;
    base::Instant since{};
    /// Number of polled members that list the local node as alive, and the total number polled.
    /// Both are 0 if none was polled.
    std::uint32_t listedBy = 0;
    std::uint32_t observerCount = 0;
    /// Number of nodes that Swimscope is currently asking to probe each other in order to measure
    /// connectivity. Applies to the modes in which Swimscope has not joined the cluster.
    std::uint32_t measuredNodes = 0;
    /// One or two sentences that explain the state and what happens next.
    base::Phrase text;
    /// Unless None, the attempt to connect waits for session::ApproveCommand, and `text` describes
    /// the change. It is not recorded or transferred, so a remote engine cannot set it.
    Approval approval = Approval::None;
    /// The join that waits for session::AcceptJoinCommand. Empty unless `kind` is Refused.
    base::Shared<JoinPlan> plan{};

    bool operator==(const ConnectionState&) const = default;
};
/// Returns the number of packets sent to measure connectivity if all members respond: one ping per
/// member and one indirect probe per ordered pair.
constexpr std::uint64_t connectivityPacketCount(std::uint64_t members) {
    return members * members;
}
/// Returns the stable name of a state for use in scripts, such as "observing" or "connecting".
const char* connectionStateName(ConnectionState::Kind kind);

}  // namespace swimscope::events
