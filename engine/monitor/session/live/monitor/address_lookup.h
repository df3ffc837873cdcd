#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/poller/command.h"
#include "engine/node/app_protocols/serf/serf_address_lookup.h"

namespace swimscope::session {

/// Looks up the addresses of failed members that Serf's push/pull state lists by name only.
/// memberlist reaps a dead member's entry, including its address, within a minute. A session that
/// starts later therefore cannot poll the nodes on the other side of a partition. Serf agents still
/// store those addresses and return them on request.
class AddressLookup {
public:
    /// `seed` determines the query IDs.
    explicit AddressLookup(std::uint64_t seed) : m_lastId(static_cast<std::uint32_t>(seed)) {}

    /// Returns a query for the address of `node`, or nullopt if no agent that lists the node is
    /// found. Successive queries go to different agents. `replyTo` is the poller's address.
    std::optional<poller::SendAppQuery> makeQuery(const std::string& node,
                                                  const diagnosis::ClusterStatus& status,
                                                  const base::Endpoint& replyTo);
    /// Like makeQuery(), but the response does not cause the node to be polled.
    std::optional<poller::SendAppQuery> makeStatusQuery(const std::string& node,
                                                        const diagnosis::ClusterStatus& status,
                                                        const base::Endpoint& replyTo);
    /// If `member` answers a pending query, returns a command to poll the failed member at that
    /// address.
    std::optional<poller::AddFormerMember> handleResponse(
        const app_protocols::SerfMemberAddress& member);

private:
    /// Names with an unanswered query, at most kMaxLookups.
    std::set<std::string> m_pending;
    std::uint32_t m_lastId;
};

}  // namespace swimscope::session
