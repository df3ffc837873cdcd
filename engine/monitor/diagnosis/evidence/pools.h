#pragma once

#include <cstddef>
#include <vector>

#include "engine/monitor/diagnosis/status/pool_summary.h"

namespace swimscope::diagnosis {

class ClusterSnapshot;
class MemberStatus;
class Product;
struct Observations;

/// The nodes that gossip with each other, or would without a partition. Consul's LAN and WAN pools
/// and unrelated clusters are separate pools.
struct Pool {
    PoolSummary summary;
    /// Never null.
    const Product* product = nullptr;
    /// Indexes of the responders in the ClusterSnapshot.
    std::vector<std::size_t> responders;
    /// Number of nodes that are not known to be dead or to have left.
    std::size_t liveCount = 0;
    /// True for Consul's WAN pool and for Nomad, where a name is a server name and its site.
    bool hasOnlyServers = false;
    /// True if the pool has only servers, and each of those is also in the pool of its site.
    bool isWan = false;
};

/// Returns the pools of the responding nodes, largest first. The product adds the sites and the
/// servers to their summaries.
std::vector<Pool> findPools(const Observations& observed);

/// Returns a member that shows the responder's application: the responder itself, unless it is
/// unidentified or a Swimscope node. Returns null if there is no such member.
const MemberStatus* findPoolSample(const ClusterSnapshot& snapshot, std::size_t responder);

/// Returns true if a responder of the pool lists the member, in memberlist or as retained.
bool isListedInPool(const Observations& observed, const Pool& pool, std::size_t member);

}  // namespace swimscope::diagnosis
