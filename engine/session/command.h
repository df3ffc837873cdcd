#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/apps/event.h"
#include "engine/base/bytes.h"
#include "engine/events/connection_state.h"
#include "engine/poller/command.h"

/// What a person or a script asks of a session. Each is answered by outcome reports with its id.
namespace swimscope::session {

using events::AccessMode;

/// Raises or lowers what we may send, while the session runs. To Join: our node joins by the seeds;
/// from Join: it leaves first. Without a level the outcome's text says where we stand, since when,
/// and what happens next.
struct SetModeCommand {
    std::optional<AccessMode> mode = std::nullopt;
};
/// Joins by these seeds besides those of the settings.
struct JoinCommand {
    std::vector<std::string> seeds;
    /// Also where that makes one cluster of two.
    bool allowMerge = false;
};
struct LeaveCommand {};
/// Roster report, then an outcome.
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
    /// As in Send. Swimscope nodes also retransmit and deduplicate a broadcast with an envelope.
    bool envelope = false;
};
/// A Serf user event. In a Consul cluster it is encoded in Consul's envelope.
struct UserEventCommand {
    std::string name;
    base::Bytes payload;
    /// Of several events of this name in quick succession handlers get the last one only.
    bool coalesce = false;
};
struct PingCommand {
    std::string node;
    /// "IP" or "IP:PORT" of a node that is not listed; empty is where the member is reached.
    std::string address = {};
};
struct SetMetaCommand {
    base::Bytes meta;
};
/// Merged into the present tags; a tag with an empty value is removed.
struct SetTagsCommand {
    apps::Tags tags;
};
/// Traffic report with everything that is counted, then the outcome "health score 0 (healthy)".
struct HealthCommand {};
/// Outcome text says how many keys; never the keys.
struct KeysCommand {
    enum class Action { List, Add, Use, Remove };
    Action action = Action::List;
    base::Bytes key;
};
/// Switches refusing plaintext and encrypting what we send, while running; says how both stand.
struct VerifyCommand {
    std::optional<bool> incoming = std::nullopt;
    std::optional<bool> outgoing = std::nullopt;
};
/// A node of the demo or of a lab: kill without a leave, or bring back under the same name and
/// address.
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
/// Asks agents of Serf where those are whom their lists alone remember, from now on. Whoever has a
/// tap or has joined does so by itself; who only peeks sends no agent a message without this word.
struct LocateFailedCommand {};
/// Has every member ping every other. That sends datagrams, which nobody expects of who only peeks:
/// without `agreed`, once in a session, the answer is how many would go to whom.
struct ConnectivityCommand {
    bool confirmed = false;
};

using SessionCommand =
    std::variant<JoinCommand, LeaveCommand, MembersCommand, SendCommand, BroadcastCommand,
                 UserEventCommand, PingCommand, SetMetaCommand, SetTagsCommand, HealthCommand,
                 KeysCommand, VerifyCommand, SetModeCommand, KillNodeCommand, RestartNodeCommand,
                 AcknowledgeCommand, LocateFailedCommand, ConnectivityCommand,
                 poller::PollerCommand>;

}  // namespace swimscope::session
