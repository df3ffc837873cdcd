#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/session/live/join/cluster_filter.h"
#include "engine/monitor/session/live/join/seed_cluster_check.h"

namespace swimscope::session {

/// What a join is searching for.
struct SeedSearch {
    /// The name of the local node.
    std::string name;
    std::vector<std::string> seeds;
    /// See ClusterFilter. If there are none, the nodes of a seed's first member list are added.
    std::shared_ptr<KnownNodes> formerMembers;
    /// True if the session has not joined this cluster yet. Only the lists of the seeds and of
    /// `formerMembers` then count, because the poller may know other nodes from a history.
    bool isFirstJoin = false;
    /// True if the lists of all seeds are compared with each other.
    bool comparesSeeds = false;
};

/// Selects the node to join through from the member lists of one search, by ClusterFilter::Rank.
/// Of equal lists, it prefers that of a seed, and then the newest. Performs no I/O.
class SeedSelector {
public:
    explicit SeedSelector(SeedSearch search);

    /// `isSeed` is true if one of seeds() stands for the view's address. `status` is the monitored
    /// cluster.
    void handleView(const poller::MemberViewRef& view, bool isSeed,
                    const diagnosis::ClusterStatus& status);

    const std::vector<std::string>& seeds() const { return m_search.seeds; }
    /// Returns the best matching list, or null.
    const poller::MemberViewRef& best() const { return m_best; }
    /// Returns best(), followed by the foreign lists of up to kMaxSeedsChecked seeds if requested.
    std::vector<poller::MemberViewRef> listViews(bool includesForeign) const;
    /// Returns false if best() may belong to another cluster, to which a few former members have
    /// moved.
    bool isConfident() const;
    /// Returns true unless isConfident(), or most identifying nodes of best() are former members.
    bool mayBeOtherCluster() const;
    /// Returns the identifying nodes of best().
    KnownNodes listBestNodes() const;
    /// Returns true if `view` still identifies the cluster as well as best() did.
    bool confirms(const poller::MemberView& view) const;
    /// Returns true if only foreign lists of seeds have arrived, for kClusterReplacedTime.
    bool isClusterReplaced() const;
    const SeedClusterCheck& seedClusters() const { return m_seedClusters; }

private:
    std::optional<ClusterFilter::Rank> rank(const poller::MemberView& view) const;

    const SeedSearch m_search;
    /// The filter of a node that has no members yet.
    const ClusterFilter m_filter;
    SeedClusterCheck m_seedClusters;
    poller::MemberViewRef m_best;
    ClusterFilter::Rank m_bestRank;
    bool m_isBestSeed = false;
    std::map<base::Endpoint, poller::MemberViewRef> m_foreignSeeds;
    std::optional<base::Instant> m_firstForeignList;
    base::Instant m_lastForeignList{};
};

}  // namespace swimscope::session
