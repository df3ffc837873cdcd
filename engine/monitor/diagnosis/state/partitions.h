#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Divides the responding observers into groups, largest first. The nodes of a group report each
/// other alive, but do not report the nodes of other groups alive. A cluster without a partition
/// has one group.
/// Gossip that is still spreading does not create a group, because a suspected or newly joined node
/// still reports its peers alive. In a partition, neither side reports the other alive, which
/// happens only after probes have failed.
/// Nodes that have left do not form a group either. They respond until they exit, and report no
/// peer alive if the whole cluster shuts down.
class Partitions {
public:
    /// `loneNodes` is PodTracker::loneNodes. The arguments must outlive the object.
    Partitions(const ClusterSnapshot& snapshot, const std::set<std::string>& loneNodes);

    /// Returns the groups as sorted lists of responder indexes.
    const std::vector<std::vector<std::size_t>>& groups() const { return m_groups; }
    bool isPartitioned() const { return m_groups.size() > 1; }
    /// Returns true if the groups are unrelated clusters rather than parts of a partitioned one. No
    /// group may list a node of another group, either in memberlist or in Serf. Returns false
    /// without Serf data, because only Serf keeps failed nodes long enough to reveal an old
    /// partition. Lone pods are always separate.
    bool areSeparateClusters() const;
    /// Returns true if there are several groups only because pods have never joined.
    bool isSplitByLonePods() const;
    /// Returns the index of the group that contains `responder`.
    std::size_t groupIndex(std::size_t responder) const { return m_groupIndexes[responder]; }

private:
    using Group = std::vector<std::size_t>;

    bool isFullyConnected() const;
    void groupConnectedNodes();
    bool areMutuallyAlive(std::size_t a, std::size_t b) const;
    void groupUnidentifiedNodes();
    void unite(std::size_t a, std::size_t b);
    std::size_t findRoot(std::size_t responder);
    std::size_t countAlive(const Group& a, const Group& b) const;
    bool arePartitioned(const Group& a, const Group& b) const;
    bool hasMutuallyAlivePair(const Group& a, const Group& b) const;
    void rebuildGroups();
    void mergeOverlappingGroups();
    bool hasLeft(const Group& group) const;
    void mergeLeftGroups();

    const ClusterSnapshot& m_snapshot;
    const std::set<std::string>& m_loneNodes;
    /// For each responder, its member row and its parent in the union-find forest.
    std::vector<std::optional<std::size_t>> m_rows;
    std::vector<std::size_t> m_parents;
    std::vector<std::size_t> m_groupIndexes;
    std::vector<std::vector<std::size_t>> m_groups;
};

}  // namespace swimscope::diagnosis
