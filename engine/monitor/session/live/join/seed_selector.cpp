#include "engine/monitor/session/live/join/seed_selector.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

/// Returns true if the monitored cluster is known and has no node of the list.
bool isUnmonitored(const poller::MemberView& view, const diagnosis::ClusterStatus& status) {
    const auto isMonitored = [&status](const poller::ViewRow& row) {
        return status.find(row.name()) != nullptr;
    };
    return !status.members.empty() && std::ranges::none_of(view.rows, isMonitored);
}

}  // namespace

SeedSelector::SeedSelector(SeedSearch search)
    : m_search(std::move(search)),
      m_filter(m_search.name, ClusterFilter::Admission::NewNodes, m_search.formerMembers),
      m_seedClusters(m_search.comparesSeeds ? SeedClusterCheck(m_search.seeds)
                                            : SeedClusterCheck()) {}

std::optional<ClusterFilter::Rank> SeedSelector::rank(const poller::MemberView& view) const {
    if (const auto matched = m_filter.rank(view)) {
        return matched;
    }
    // The former members are empty if the only node of the cluster has the local node's name.
    if (m_search.formerMembers->isEmpty()) {
        return ClusterFilter::Rank{};
    }
    return std::nullopt;
}

void SeedSelector::handleView(const poller::MemberViewRef& view, bool isSeed,
                              const diagnosis::ClusterStatus& status) {
    // The poller keeps polling a cluster that the user has once fetched or tried to join.
    if (!isSeed && isUnmonitored(*view, status)) {
        return;
    }
    const bool isFormerMember = m_search.formerMembers->contains(view->expectedName, view->address);
    if (m_search.isFirstJoin && !isSeed && !isFormerMember) {
        return;
    }
    // The last node of a cluster responds for a moment after it has left.
    const std::vector<ListedNode> peers = listPeers(*view, m_search.name);
    const bool hasOnlyStoppedPeers =
        !peers.empty() && std::ranges::none_of(peers, &ListedNode::isLive);
    if (hasOnlyStoppedPeers && view->observer != m_search.name) {
        return;
    }
    m_seedClusters.handleView(view->receivedAt, *view, m_search.name);
    if (m_search.formerMembers->isEmpty()) {
        m_search.formerMembers->add(selectIdentifyingNodes(peers));
    }
    const auto viewRank = rank(*view);
    if (!viewRank) {
        // Only a seed can lead the session to another cluster.
        if (!isSeed) {
            return;
        }
        if (m_foreignSeeds.size() < kMaxSeedsChecked) {
            m_foreignSeeds[view->address] = view;
        }
        m_firstForeignList = m_firstForeignList.value_or(view->receivedAt);
        m_lastForeignList = view->receivedAt;
        return;
    }
    if (!m_best || std::pair(*viewRank, isSeed) >= std::pair(m_bestRank, m_isBestSeed)) {
        m_best = view;
        m_bestRank = *viewRank;
        m_isBestSeed = isSeed;
    }
}

std::vector<poller::MemberViewRef> SeedSelector::listViews(bool includesForeign) const {
    std::vector<poller::MemberViewRef> views{m_best};
    if (includesForeign) {
        for (const auto& [address, view] : m_foreignSeeds) {
            views.push_back(view);
        }
    }
    return views;
}

bool SeedSelector::isConfident() const {
    const bool hasMostFormerMembers =
        2 * m_bestRank.formerMemberCount > m_search.formerMembers->size();
    return hasMostFormerMembers || (m_bestRank.hasApplicationNode && m_bestRank.namesLocalNode);
}

bool SeedSelector::mayBeOtherCluster() const {
    const bool hasFewFormerMembers = 2 * m_bestRank.formerMemberCount <= listBestNodes().size();
    return !m_search.formerMembers->isEmpty() && !isConfident() && hasFewFormerMembers;
}

KnownNodes SeedSelector::listBestNodes() const {
    KnownNodes nodes;
    nodes.add(selectIdentifyingNodes(listPeers(*m_best, m_search.name)));
    return nodes;
}

bool SeedSelector::confirms(const poller::MemberView& view) const {
    const auto viewRank = rank(view);
    return viewRank && 2 * viewRank->formerMemberCount >= m_bestRank.formerMemberCount;
}

bool SeedSelector::isClusterReplaced() const {
    return !m_best && m_firstForeignList &&
           m_lastForeignList - *m_firstForeignList >= kClusterReplacedTime;
}

}  // namespace swimscope::session
