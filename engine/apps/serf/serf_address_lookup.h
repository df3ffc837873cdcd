#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/apps/serf/serf_message.h"
#include "engine/base/address.h"
#include "engine/base/bytes.h"

/// Where agents last saw a member. Their table exchanges name whoever failed in the last days, but
/// only memberlist's rows have addresses, and those are forgotten within a minute. An agent tells
/// what it knows of a name when it is asked as agents ask each other about one that two members
/// claim (protocol.md 8.2, _serf_conflict).
namespace swimscope::apps {

struct SerfMemberAddress {
    std::string name;
    base::Endpoint address;
    /// Whether the member's last tags included kSwimscopeTag.
    bool isSwimscope = false;

    bool operator==(const SerfMemberAddress&) const = default;
};

/// The question about `name`, for one agent, which neither tells it on nor shows it to anybody.
/// `queryLTime` is the agent's own time of queries, `replyAddress` is where we listen.
base::Bytes encodeAddressQuery(std::string_view name, std::uint64_t queryLTime, std::uint32_t id,
                               const base::Endpoint& replyTo);

/// Reads an answer; nothing when it is none, or when the agent does not know the name.
std::optional<SerfMemberAddress> decodeAddressResponse(base::BytesView message);

/// Returns the address of the agent that sent `query` if the query is a conflict vote on `name`.
/// A lookup made with encodeAddressQuery() is not a vote: only a vote is broadcast.
std::optional<base::Endpoint> conflictClaimant(const SerfQuery& query, std::string_view name);

}  // namespace swimscope::apps
