#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/apps/serf/serf_address_lookup.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/poller/command.h"
#include "engine/poller/event.h"

namespace swimscope::session {

/// Looks up the addresses of failed members that Serf's push/pull state lists by name only.
/// memberlist reaps a dead member's entry, including its address, within a minute. A session that
/// starts later therefore cannot poll the nodes on the other side of a partition. Serf agents still
/// store those addresses and return them on request.
class AddressLookup {
public:
    /// `seed` determines the query IDs.
    explicit AddressLookup(std::uint64_t seed) : m_lastId(static_cast<std::uint32_t>(seed)) {}

    /// Updates the set of failed members that are known by name only. Returns true if there are
    /// any.
    bool update(const diagnosis::ClusterStatus& status);
    std::size_t count() const { return m_nextQuery.size(); }
    /// Sets the Serf agent to ask for the addresses of failed members. `view` is the most recently
    /// fetched member list, and its sender is asked.
    void setQueryTarget(const poller::MemberViewRef& view) { m_view = view; }
    /// Returns the queries that are due, addressed to the most recent responder. `replyTo` is the
    /// poller's address.
    std::vector<poller::SendAppQuery> takeDueQueries(base::Instant now,
                                                     const base::Endpoint& replyTo);
    /// If `member` answers a pending address query, returns a command to poll the failed member at
    /// that address.
    std::optional<poller::AddFormerMember> handleResponse(const apps::SerfMemberAddress& member);

private:
    /// Earliest time of the next query for each member name.
    std::map<std::string, base::Instant> m_nextQuery;
    poller::MemberViewRef m_view;
    std::uint32_t m_lastId;
};

}  // namespace swimscope::session
