#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/apps/serf/serf_message.h"
#include "engine/base/address.h"
#include "engine/base/bytes.h"

/// A member's last known address according to a Serf agent. Serf's state names members that failed
/// days ago but has no addresses, and memberlist reaps its entries within a minute. The address is
/// therefore obtained with a name conflict query (protocol.md 8.2, _serf_conflict).
namespace swimscope::apps {

struct SerfMemberAddress {
    std::string name;
    base::Endpoint address;
    /// Whether the member's last tags included kSwimscopeTag.
    bool isSwimscope = false;

    bool operator==(const SerfMemberAddress&) const = default;
};

/// Encodes a lookup of `name` for a single agent, which neither rebroadcasts the query nor passes
/// it to handlers. `queryLTime` is the agent's query clock, and `replyTo` is the local address for
/// the response.
base::Bytes encodeAddressQuery(std::string_view name, std::uint64_t queryLTime, std::uint32_t id,
                               const base::Endpoint& replyTo);

/// Decodes the response to an address query. Returns nullopt if it is invalid or the agent does not
/// know the name.
std::optional<SerfMemberAddress> decodeAddressResponse(base::BytesView message);

/// Returns the address of the agent that sent `query` if the query is a conflict vote on `name`. A
/// lookup made with encodeAddressQuery() is not a vote: only a vote is broadcast.
std::optional<base::Endpoint> conflictClaimant(const SerfQuery& query, std::string_view name);

}  // namespace swimscope::apps
