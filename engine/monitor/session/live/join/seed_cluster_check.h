#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/monitor/session/live/join/known_nodes.h"

namespace swimscope::session {

/// Returns the addresses of the seeds that are not given by host name.
std::set<base::Endpoint> seedAddresses(const std::vector<std::string>& seeds);

/// Returns true if one of the seeds has this address. Seeds given by host name never match.
bool containsAddress(const std::vector<std::string>& seeds, const base::Endpoint& address);

/// Checks before a join whether all seeds belong to the same cluster.
class SeedClusterCheck {
public:
    SeedClusterCheck() = default;
    /// A single IP address needs no check.
    explicit SeedClusterCheck(const std::vector<std::string>& seeds);

    void handleView(base::Instant now, const poller::MemberView& view, const std::string& self);
    /// Returns true until all seeds have responded, but at most for kPreJoinPollTimeout after the
    /// first one. A host name can have any number of addresses, so it takes the whole time.
    bool isAwaitingSeeds(base::Instant now) const {
        return (m_hasHostName || !m_pending.empty()) && now < m_deadline;
    }
    /// Returns true if the member lists of two seeds have no member in common.
    bool hasMultipleClusters() const { return !m_foreignSeeds.empty(); }
    /// Returns the latest end of isAwaitingSeeds().
    base::Instant deadline() const { return m_deadline; }

private:
    bool m_hasHostName = false;
    bool m_enabled = false;
    std::set<base::Endpoint> m_pending;
    base::Instant m_deadline{};
    /// Address of the first seed that responded, and the nodes in its latest member list.
    base::Endpoint m_firstAddress;
    KnownNodes m_firstNodes;
    /// Addresses whose member list belongs to a different cluster than the first.
    std::set<base::Endpoint> m_foreignSeeds;
};

}  // namespace swimscope::session
