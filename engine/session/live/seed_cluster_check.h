#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/poller/member_view.h"

namespace swimscope::session {

/// A table of several living members of whom none is `known`. Whoever joins there and is at home
/// elsewhere makes one cluster of two. `self` counts for neither side.
bool isDisjointCluster(const poller::MemberView& view, const std::string& self,
                       const std::function<bool(const std::string&)>& isKnown);

/// One of these seeds has this address; names have none.
bool containsAddress(const std::vector<std::string>& seeds, const base::Endpoint& address);

/// Whether the seeds that a member is to join through belong to one cluster.
class SeedClusterCheck {
public:
    SeedClusterCheck() = default;
    /// Their tables are waited for until then at most. One seed alone has nothing to be compared
    /// to.
    SeedClusterCheck(const std::vector<std::string>& seeds, base::Instant deadline);

    void handleView(const poller::MemberView& view, const std::string& self);
    bool isWaiting(base::Instant now) const { return !m_pending.empty() && now < m_deadline; }
    /// Members of one know nobody of the other.
    bool hasMultipleClusters() const { return !m_foreignSeeds.empty(); }

private:
    bool m_enabled = false;
    std::set<base::Endpoint> m_pending;
    base::Instant m_deadline{};
    /// Where the first table came from, and whom it named when it was read last.
    base::Endpoint m_firstAddress;
    std::set<std::string> m_firstNames;
    /// Where the tables of others were read.
    std::set<base::Endpoint> m_foreignSeeds;
};

}  // namespace swimscope::session
