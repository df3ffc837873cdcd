#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"

/// What an application asks of a node. Each is answered by Outcome events with its id.
namespace swimscope::swim {

/// Push/pull with each seed in turn; `[name/]host[:port]`. Succeeds when at least one answered.
struct Join {
    std::vector<std::string> seeds;
};
/// Leaves: the others will see us as left. Done when the broadcast is spent, or at the timeout;
/// 0 is none.
struct Leave {
    base::Duration timeout = std::chrono::seconds(5);
    /// A push/pull with so many others tells it as well, for where no datagram arrives.
    std::size_t pushPulls = 0;
    /// Who hears it before all others, also where we do not list them.
    std::vector<base::Endpoint> priorityPeers{};
    /// Completes at once and sends nothing. For a node that the cluster has not accepted.
    bool silent = false;
};
/// A datagram to a listed member, by name. "Sent" is all that can be known.
struct SendBestEffort {
    std::string node;
    base::Bytes bytes;
};
/// A datagram to an address, listed or not.
struct SendToAddress {
    base::Endpoint to;
    base::Bytes bytes;
    /// Who is there; only needed when Options::requireNodeNames is set.
    std::string node = {};
};
/// A stream to a listed member, by name.
struct SendReliable {
    std::string node;
    base::Bytes bytes;
    /// Where to send it; nothing is where the member of that name is reached.
    std::optional<base::Endpoint> to = std::nullopt;
};
/// Gossiped: sent to as many members as the retransmit limit allows, which are few of many. Whether
/// the others hear of it is up to those: memberlist passes no user message on, its applications
/// may. Outcomes: queued (progress), then how many it was sent to (progress, at most one per
/// transmission, and final).
struct Broadcast {
    enum class RelayedBy : std::uint8_t { None, Swimscope, All };
    base::Bytes bytes;
    RelayedBy relayedBy = RelayedBy::None;
};
/// One application ping by UDP; does not touch health (protocol.md 5.3).
struct SendPing {
    std::string node;
    /// Where to send it; nothing is where the member of that name is reached.
    std::optional<base::Endpoint> to = std::nullopt;
};
/// Asks the delegate for the metadata again and announces it with a new incarnation.
struct UpdateNode {
    base::Duration timeout = std::chrono::seconds(5);
    /// As in Leave.
    std::size_t pushPulls = 0;
};
// Keys are added to, chosen in and removed from the ring of a running node. A first key switches
// encryption on, so it is only taken when that cuts nobody off: when nobody else is alive, or while
// SetVerify has switched both directions off (protocol.md 3.4).
struct KeyAdd {
    base::Bytes key;
};
struct KeyUse {
    base::Bytes key;
};
struct KeyRemove {
    base::Bytes key;
};
/// GossipVerifyIncoming and GossipVerifyOutgoing: whether plaintext is refused, and whether what we
/// send is encrypted, once there are keys. What is left out stays as it is.
struct SetVerify {
    std::optional<bool> incoming = std::nullopt;
    std::optional<bool> outgoing = std::nullopt;
};

using Command = std::variant<Join, Leave, SendBestEffort, SendToAddress, SendReliable, Broadcast,
                             SendPing, UpdateNode, KeyAdd, KeyUse, KeyRemove, SetVerify>;

}  // namespace swimscope::swim
