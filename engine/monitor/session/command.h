#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/events/connection_state.h"
#include "engine/monitor/poller/command.h"
#include "engine/node/app_protocols/event.h"

/// Commands that a user or a script submits to a session. The session answers each one with result
/// events that carry the command's ID.
namespace swimscope::session {

using events::AccessMode;

/// Changes the mode of a running session between Observe (not a member) and Join. Switching to Join
/// mode makes the local node join through the seeds. Switching away from Join mode leaves the
/// cluster first. If `mode` is unset, nothing changes, and the result describes the current
/// connection state, when that state began and what happens next.
struct SetModeCommand {
    std::optional<AccessMode> mode = std::nullopt;
};
/// Joins the cluster through these seeds in addition to the configured ones.
struct JoinCommand {
    std::vector<std::string> seeds;
    /// Allows the join even if it merges two separate clusters.
    bool allowMerge = false;
};
/// Consents to the join that events::ConnectionState::plan describes. Fails if no join is waiting.
struct AcceptJoinCommand {
    /// The risks that the user has seen. If unset, those of the waiting plan.
    std::optional<events::JoinRiskKinds> risks = std::nullopt;
    /// If set, replace LiveSettings::meta, with the tags, and LiveSettings::ackPayload.
    std::optional<base::Bytes> meta = std::nullopt;
    std::optional<base::Bytes> ackPayload = std::nullopt;
    /// If set, replaces LiveSettings::name.
    std::optional<std::string> name = std::nullopt;

    /// Removes from `accepted` the risks of the values that this command replaces. The next plan
    /// checks the new values, and asks again if they have such a risk too.
    void withdrawReplacedRisks(events::JoinRiskKinds& accepted) const {
        using Risk = events::JoinRisk::Kind;
        if (meta) {
            accepted.erase(Risk::MetaFormat);
            accepted.erase(Risk::FieldTypes);
        }
        if (ackPayload) {
            accepted.erase(Risk::AckFormat);
        }
        if (name) {
            accepted.erase(Risk::NameReuse);
        }
    }
};
struct LeaveCommand {};
/// Makes the local node fail while the session keeps observing, or ends that fault. Only a member
/// of a Swimscope cluster or of the demo accepts a fault.
struct SetFaultCommand {
    enum class Fault {
        /// Restarts a crashed node and resumes a frozen one.
        None,
        /// The node closes its sockets without a leave, like a process after SIGKILL.
        Crash,
        /// The node accepts connections but handles nothing, like a process after SIGSTOP.
        Freeze,
    };
    Fault fault = Fault::None;
};
/// Requests the member list. The session emits a MemberListing event and then the result.
struct MembersCommand {};
/// Sends a direct message. Without membership, the recipient must run a plain memberlist program.
struct SendCommand {
    std::string node;
    base::Bytes payload;
    std::string contentType = "text/plain";
    bool reliable = true;
    /// Wraps the payload in the Swimscope envelope, which adds an ID, the sender, the time and
    /// `contentType`. Otherwise the payload is sent byte for byte. If unset, a member uses the
    /// envelope for a Swimscope node, provided that the message still fits.
    std::optional<bool> envelope = false;
    /// If the message goes to several nodes, the ID of the command for the first node. Zero in that
    /// first command. See events::MessageRecord.
    swim::CommandId group = 0;
    /// Replaces the address that `node` advertises. Applies only without membership.
    std::optional<base::Endpoint> address = std::nullopt;
};
struct BroadcastCommand {
    base::Bytes payload;
    std::string contentType = "text/plain";
    /// Wraps the payload in the Swimscope envelope (see SendCommand). The envelope allows Swimscope
    /// nodes to retransmit the broadcast and to discard duplicates. If unset, the envelope is used
    /// if all peers are Swimscope nodes.
    std::optional<bool> envelope = false;
    /// True if the bytes are known from an earlier session, so that a returned copy confirms
    /// nothing.
    bool wasSeen = false;
};
/// A Serf user event. In a Consul cluster it is encoded in Consul's envelope.
struct UserEventCommand {
    std::string name;
    base::Bytes payload;
    /// If several events with this name arrive in quick succession, Serf handlers receive only the
    /// last one.
    bool coalesce = false;
};
/// Sends a Serf query. Its events::MessageRecord lists the acks, and each response has its own
/// record. The result is a failure if an expected node did not reply.
struct QueryCommand {
    app_protocols::UserQuery query;
};
/// Sends one UDP ping, from the local node in Join mode and from the poller in Observe mode. Fails
/// in TCP-only Observe mode.
struct PingCommand {
    std::string node;
    /// "IP" or "IP:PORT" of a node that is not in the member list. If empty, the member's known
    /// address is used. Requires Join mode.
    std::string address = {};
};
/// Replaces the local node's metadata with at most 512 bytes. Empty metadata restores the default.
struct SetMetaCommand {
    base::Bytes meta;
    /// Consents to the risks that the edit adds to the plan. Without consent, such an edit fails
    /// with base::ErrorCode::Rejected and changes nothing.
    bool confirmed = false;
};
/// Merges tags into those of the local node. A tag with an empty value is removed.
struct SetTagsCommand {
    app_protocols::Tags tags;
    /// See SetMetaCommand::confirmed.
    bool confirmed = false;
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
/// Sets whether the local node rejects unencrypted incoming messages and encrypts outgoing ones.
/// The result reports both settings.
struct SetVerificationCommand {
    std::optional<bool> incoming = std::nullopt;
    std::optional<bool> outgoing = std::nullopt;
};
/// Records that the user knows about a finding or a dead node, or clears that mark. See
/// diagnosis::Acknowledged.
struct AcknowledgeCommand {
    std::string subject;
    bool acknowledged = true;
};
/// Asks every node to ping every other node. The measurement sends UDP packets, which TCP-only
/// Observe mode normally never does. In that mode the user must therefore set `confirmed` once per
/// session. Without confirmation, the command only reports how many packets it would send and to
/// which nodes.
struct ConnectivityCommand {
    bool confirmed = false;
};
/// Probes over UDP for diagnosis::kUdpTestTime, even if nodes can then miss broadcasts. The result
/// is immediate, and a notice reports the end of the test. Ends a pause. Refused in Join mode.
struct TestUdpCommand {};
/// Pauses or resumes all polls and probes, or changes their rate. Unset fields stay unchanged. The
/// session emits events::PollingState and then the result. A joined local node is not affected.
struct SetPollingCommand {
    std::optional<bool> paused = std::nullopt;
    /// See LiveSettings::pollInterval. Must be positive.
    std::optional<base::Duration> interval = std::nullopt;
    /// See LiveSettings::rateLimit.
    std::optional<std::uint64_t> rateLimit = std::nullopt;
    /// See LiveSettings::alwaysPing.
    std::optional<bool> alwaysPing = std::nullopt;
};
/// Polls every node once within the rate limit, even while polling is paused. The result is
/// immediate. The round is reported by poller::PollProgress events.
struct RefreshCommand {};
/// Approves the step that events::ConnectionState::approval names. An approved upload also covers
/// the later connections of the session. In a connected session, approves the nodes for which a
/// SendCommand has failed with base::ErrorCode::Rejected; see ClusterChangeGuard.
struct ApproveCommand {};
/// Starts or stops a capture of the gossip of the listed nodes with tcpdump. Its progress is
/// reported by events::CaptureState. Refused by a remote session, with a pipe and in the demo.
struct CaptureCommand {
    bool isEnabled = true;
};
/// Describes what a user interface displays, and replaces the previous WatchCommand. This command
/// has no result. An attached session ignores it.
struct WatchCommand {
    /// Requests events::LocalNodeSample whenever the session has a local node.
    bool localNode = false;
    /// Nodes to ping once, ahead of their turn and within the rate limits. Ignored in TCP only mode
    /// and while polling is paused.
    std::vector<std::string> unmeasuredNodes{};

    bool operator==(const WatchCommand&) const = default;
};

struct SessionCommand
    : std::variant<JoinCommand, LeaveCommand, MembersCommand, SendCommand, BroadcastCommand,
                   UserEventCommand, QueryCommand, PingCommand, SetMetaCommand, SetTagsCommand,
                   HealthCommand, KeysCommand, SetVerificationCommand, SetModeCommand,
                   AcknowledgeCommand, ConnectivityCommand, SetPollingCommand, RefreshCommand,
                   ApproveCommand, AcceptJoinCommand, WatchCommand, CaptureCommand, TestUdpCommand,
                   SetFaultCommand, poller::PollerCommand> {
    SWIMSCOPE_DECLARE_VARIANT(SessionCommand);
};

}  // namespace swimscope::session
