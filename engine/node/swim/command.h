#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/node/swim/reliable_message.h"

/// Commands that an application submits to a node. Each produces CommandResult events with the
/// command's ID.
namespace swimscope::swim {

/// Joins by doing a push/pull with each seed (`[name/]host[:port]`) in turn. Succeeds if at least
/// one seed responds.
struct Join {
    std::vector<std::string> seeds;
    /// If true, the push/pulls bypass Options::peerFilter, so they can merge two clusters.
    bool allowsMerge = false;
};
/// Leaves the cluster gracefully. Completes when the broadcast reaches its retransmit limit or
/// `timeout` expires. A zero timeout waits indefinitely.
struct Leave {
    base::Duration timeout = std::chrono::seconds(5);
    /// Number of peers that are also notified by push/pull, in case UDP is blocked.
    std::size_t pushPulls = 0;
    /// If not empty, the leave message is sent to these addresses instead of to random members,
    /// even if they are not in the member list.
    std::vector<base::Endpoint> priorityPeers{};
    /// If true, the command completes at once and sends no leave message. Use this if the cluster
    /// never added this node to its member list.
    bool silent = false;
};
/// Sends a UDP user message to a member by name. Delivery is not confirmed.
struct SendBestEffort {
    std::string node;
    base::Bytes bytes;
};
/// Sends a UDP user message to an address, which does not have to belong to a member.
struct SendToAddress {
    base::Endpoint to;
    base::Bytes bytes;
    /// Name of the recipient. Required only if Options::requireNodeNames is set.
    std::string node = {};
};
/// Sends a user message to a member over TCP.
struct SendReliable {
    std::string node;
    ReliableMessage message;
    /// Destination address. Defaults to the member's advertised address.
    std::optional<base::Endpoint> to = std::nullopt;
};
/// Gossips a user message until the retransmit limit is reached. memberlist does not relay user
/// messages, so in a large cluster the message reaches only a few members unless the application
/// relays it. The command emits a progress result when the message is queued. The final result
/// contains the number of direct recipients.
struct Broadcast {
    enum class RelayedBy : std::uint8_t { None, Swimscope, All };
    base::Bytes bytes;
    RelayedBy relayedBy = RelayedBy::None;
};
/// Sends one UDP ping. Does not affect the health score (protocol.md 5.3).
struct SendPing {
    std::string node;
    /// Destination address. Defaults to the member's advertised address.
    std::optional<base::Endpoint> to = std::nullopt;
};
/// Reloads the metadata from the delegate and announces it with a new incarnation.
struct UpdateNode {
    base::Duration timeout = std::chrono::seconds(5);
    /// Number of peers that also receive the update by push/pull, in case UDP is blocked.
    std::size_t pushPulls = 0;
};
// Keyring operations on a running node. Adding the first key enables encryption, which would cut
// the node off from peers that have no key. It is therefore allowed only if no peer is alive, or if
// SetVerify has disabled both incoming and outgoing verification (protocol.md 3.4).
struct KeyAdd {
    base::Bytes key;
};
struct KeyUse {
    base::Bytes key;
};
struct KeyRemove {
    base::Bytes key;
};
/// Sets GossipVerifyIncoming (reject plaintext) and GossipVerifyOutgoing (encrypt outgoing
/// traffic). Both apply only if keys are installed. Unset fields are left unchanged.
struct SetGossipVerify {
    std::optional<bool> incoming = std::nullopt;
    std::optional<bool> outgoing = std::nullopt;
};

struct Command : std::variant<Join, Leave, SendBestEffort, SendToAddress, SendReliable, Broadcast,
                              SendPing, UpdateNode, KeyAdd, KeyUse, KeyRemove, SetGossipVerify> {
    SWIMSCOPE_DECLARE_VARIANT(Command);
};

}  // namespace swimscope::swim
