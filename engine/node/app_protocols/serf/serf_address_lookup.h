#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/node/app_protocols/serf/serf_message.h"

/// Looks up a member's last known address at a Serf agent. Serf's push/pull state includes the
/// names of members that failed days ago, but not their addresses. memberlist has the addresses but
/// reaps its entries within a minute. The lookup therefore uses a name conflict query (protocol.md
/// 8.2, _serf_conflict).
namespace swimscope::app_protocols {

struct SerfMemberAddress {
    std::string name;
    base::Endpoint address;
    /// True if the member is a Swimscope node, according to its last known tags.
    bool isSwimscope = false;
    /// Those tags in the form of node metadata.
    base::Bytes meta = {};
    /// True if the agent has a leave intent for the member. Serf's push/pull state omits this.
    bool isLeaving = false;
    /// Name of the agent that responded.
    std::string agent = {};

    bool operator==(const SerfMemberAddress&) const = default;
};

/// Encodes a query that asks a single agent for the address of `name`. The agent neither
/// rebroadcasts the query nor passes it to handlers. `queryLTime` is the agent's query clock, and
/// `replyTo` is the local address for the response.
base::Bytes encodeAddressQuery(std::string_view name, std::uint64_t queryLTime, std::uint32_t id,
                               const base::Endpoint& replyTo);

/// The agent's side of the lookup, for the simulator. Returns nullopt for any other message.
std::optional<SerfQuery> decodeAddressQuery(base::BytesView message);
base::Bytes encodeAddressResponse(const SerfQuery& query, const std::string& name,
                                  const base::Endpoint& address);

/// Decodes the response to an address query. Returns nullopt if it is invalid or the agent does not
/// know the name.
std::optional<SerfMemberAddress> decodeAddressResponse(base::BytesView message);

/// A Serf agent that detects a name conflict sends a query that asks the cluster to vote on the
/// name's owner. If `query` is such a vote on `name`, returns the address of that agent. Queries
/// from encodeAddressQuery() are similar but are not votes; they are recognized by their
/// no-broadcast flag.
std::optional<base::Endpoint> conflictingNodeAddress(const SerfQuery& query, std::string_view name);

}  // namespace swimscope::app_protocols
