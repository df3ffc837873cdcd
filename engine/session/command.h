#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/apps/event.h"
#include "engine/base/bytes.h"
#include "engine/events/connection_state.h"
#include "engine/poller/command.h"

/// Commands that a user or a script submits to a session. The session answers each one with result
/// events that carry the command's ID.
namespace swimscope::session {

using events::AccessMode;

/// Changes the access mode of a running session. Switching to Join mode joins the local node
/// through the seeds. Switching away from Join mode leaves the cluster first. If `mode` is unset,
/// the result text describes the connection state, its start time and the next step.
struct SetModeCommand {
    std::optional<AccessMode> mode = std::nullopt;
};
/// Joins the cluster through these seeds in addition to the configured ones.
struct JoinCommand {
    std::vector<std::string> seeds;
    /// Allows the join even if it merges two separate clusters.
    bool allowMerge = false;
};
struct LeaveCommand {};
/// Requests the member list. The session emits a MemberListing event and then the result.
struct MembersCommand {};
struct SendCommand {
    std::string node;
    base::Bytes payload;
    std::string contentType = "text/plain";
    bool reliable = true;
    /// Wraps the payload in the Swimscope envelope, which adds an ID, the sender, the time and
    /// `contentType`. Otherwise the payload is sent byte for byte.
    bool envelope = false;
};
struct BroadcastCommand {
    base::Bytes payload;
    std::string contentType = "text/plain";
    /// Wraps the payload as in SendCommand. Swimscope nodes also retransmit and deduplicate a
    /// broadcast with an envelope.
    bool envelope = false;
};
/// A Serf user event. In a Consul cluster it is encoded in Consul's envelope.
struct UserEventCommand {
    std::string name;
    base::Bytes payload;
    /// If several events with this name arrive in quick succession, Serf handlers receive only the
    /// last one.
    bool coalesce = false;
};
struct PingCommand {
    std::string node;
    /// "IP" or "IP:PORT" of a node that is not in the member list. If empty, the member's known
    /// address is used.
    std::string address = {};
};
struct SetMetaCommand {
    base::Bytes meta;
};
/// Merges tags into those of the local node. A tag with an empty value is removed.
struct SetTagsCommand {
    apps::Tags tags;
};
/// Requests a NodeMetrics event with all counters, followed by a result such as "Health score: 0
/// (healthy)".
struct HealthCommand {};
/// Lists or changes the gossip keys. The result text contains the number of keys, never the keys
/// themselves.
struct KeysCommand {
    enum class Action { List, Add, Use, Remove };
    Action action = Action::List;
    base::Bytes key;
};
/// Sets whether a running node rejects unencrypted incoming messages and encrypts outgoing ones.
/// The result reports both settings.
struct SetVerificationCommand {
    std::optional<bool> incoming = std::nullopt;
    std::optional<bool> outgoing = std::nullopt;
};
/// Commands that kill a demo or lab node without a graceful leave, or restart it with the same name
/// and address.
struct KillNodeCommand {
    std::string node;
};
struct RestartNodeCommand {
    std::string node;
};
/// Sets or clears the acknowledgment of a dead node; see Analyzer::acknowledge().
struct AcknowledgeCommand {
    std::string node;
    bool acknowledged = true;
};
/// Allows the session to ask Serf agents for the addresses of failed nodes that appear only in
/// Serf's member lists. Observe mode and Join mode send these queries automatically. TCP-only
/// Observe mode sends them only after this command.
struct LookUpFailedNodesCommand {};
/// Asks every node to ping every other node. The measurement sends UDP packets, so in TCP-only
/// Observe mode `confirmed` must be set once per session. Until then, the result only states how
/// many packets would be sent and to which nodes.
struct ConnectivityCommand {
    bool confirmed = false;
};

using SessionCommand =
    std::variant<JoinCommand, LeaveCommand, MembersCommand, SendCommand, BroadcastCommand,
                 UserEventCommand, PingCommand, SetMetaCommand, SetTagsCommand, HealthCommand,
                 KeysCommand, SetVerificationCommand, SetModeCommand, KillNodeCommand,
                 RestartNodeCommand, AcknowledgeCommand, LookUpFailedNodesCommand,
                 ConnectivityCommand, poller::PollerCommand>;

}  // namespace swimscope::session
