#pragma once

#include <vector>

#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Observers in groups that hold each other alive and the other groups not: the groups of a split
/// cluster, the largest first. One group when the cluster is whole.
///
/// News on its way makes no island. Who is only suspected, or newly joined, still holds the others
/// alive itself; in a split both sides have stopped to, and that takes probes, not gossip.
class Partitions {
public:
    explicit Partitions(const ClusterSnapshot& snapshot);

    /// Witnesses of the situation, in order.
    const std::vector<std::vector<std::size_t>>& groups() const { return m_groups; }
    bool isPartitioned() const { return m_groups.size() > 1; }
    /// The groups have never been one cluster: none lists anybody of another, and Serf, which
    /// remembers its failed for days, knows of none.
    bool areSeparateClusters() const;
    /// The group of a witness.
    std::size_t groupOf(std::size_t responder) const { return m_groupOf[responder]; }

private:
    using Group = std::vector<std::size_t>;

    bool isFullyConnected() const;
    void mergeConnected();
    bool areMutuallyAlive(std::size_t a, std::size_t b) const;
    void mergeUnidentified();
    void unite(std::size_t a, std::size_t b);
    std::size_t findRoot(std::size_t responder);
    std::size_t countAlive(const Group& a, const Group& b) const;
    bool areSeparated(const Group& a, const Group& b) const;
    bool haveLivePair(const Group& a, const Group& b) const;
    void rebuildGroups();
    void mergeUnseparated();

    const ClusterSnapshot& m_snapshot;
    /// By witness: the number of its own row, and its parent in the forest of groups.
    std::vector<std::optional<std::size_t>> m_rows;
    std::vector<std::size_t> m_parents;
    std::vector<std::size_t> m_groupOf;
    std::vector<std::vector<std::size_t>> m_groups;
};

}  // namespace swimscope::diagnosis
