#include "engine/monitor/diagnosis/state/partitions.h"

#include <algorithm>
#include <numeric>

#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

bool isAlive(std::optional<wire::NodeState> reported) {
    return reported == wire::NodeState::Alive;
}

}  // namespace

Partitions::Partitions(const ClusterSnapshot& snapshot, const std::set<std::string>& loneNodes)
    : m_snapshot(snapshot), m_loneNodes(loneNodes), m_parents(snapshot.responderCount()) {
    std::iota(m_parents.begin(), m_parents.end(), std::size_t{0});
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        m_rows.push_back(snapshot.matrix().findMember(snapshot.responderName(responder)));
    }
    if (isFullyConnected()) {
        std::fill(m_parents.begin(), m_parents.end(), std::size_t{0});
    } else {
        groupConnectedNodes();
        groupUnidentifiedNodes();
    }
    rebuildGroups();
    mergeOverlappingGroups();
    mergeLeftGroups();
}

/// Returns true if all responding nodes report each other alive. This is the common case and can be
/// decided from the per-member state counts, without comparing pairs of nodes.
bool Partitions::isFullyConnected() const {
    return std::all_of(m_rows.begin(), m_rows.end(), [this](const auto& row) {
        if (!row) {
            return false;
        }
        const Tally tally = m_snapshot.matrix().tally(*row);
        return tally.alive == tally.total();
    });
}

/// Assigns a group to each node that returned a member list but whose name is unknown. Such a node
/// cannot be looked up in its peers' lists, so it joins the group of the first responding node that
/// it reports alive. Nodes without such a peer share one group, because nothing shows that they are
/// partitioned from each other.
void Partitions::groupUnidentifiedNodes() {
    Group unassigned;
    for (std::size_t responder = 0; responder < m_rows.size(); ++responder) {
        if (m_rows[responder]) {
            continue;
        }
        const auto peer = std::ranges::find_if(m_rows, [&](const auto& row) {
            return row && isAlive(m_snapshot.reportedState(*row, responder));
        });
        if (peer == m_rows.end()) {
            unassigned.push_back(responder);
        } else {
            unite(static_cast<std::size_t>(peer - m_rows.begin()), responder);
        }
    }
    for (const std::size_t responder : unassigned) {
        unite(unassigned.front(), responder);
    }
}

bool Partitions::areMutuallyAlive(std::size_t a, std::size_t b) const {
    if (!m_rows[a] || !m_rows[b]) {
        return false;
    }
    return isAlive(m_snapshot.reportedState(*m_rows[b], a)) &&
           isAlive(m_snapshot.reportedState(*m_rows[a], b));
}

/// Groups the responders that report each other alive. To avoid comparing all pairs, each responder
/// is first compared only with the first node of each group. The few resulting groups are then
/// merged if they are connected.
void Partitions::groupConnectedNodes() {
    std::vector<Group> groups;
    for (std::size_t responder = 0; responder < m_parents.size(); ++responder) {
        const auto known = std::find_if(groups.begin(), groups.end(), [&](const Group& group) {
            return areMutuallyAlive(group.front(), responder);
        });
        if (known == groups.end()) {
            groups.push_back({responder});
        } else {
            unite(known->front(), responder);
            known->push_back(responder);
        }
    }
    for (std::size_t a = 0; a < groups.size(); ++a) {
        for (std::size_t b = a + 1; b < groups.size(); ++b) {
            if (findRoot(groups[a].front()) != findRoot(groups[b].front()) &&
                hasMutuallyAlivePair(groups[a], groups[b])) {
                unite(groups[a].front(), groups[b].front());
            }
        }
    }
}

/// Returns true if some node of `a` and some node of `b` report each other alive.
bool Partitions::hasMutuallyAlivePair(const Group& a, const Group& b) const {
    return std::any_of(a.begin(), a.end(), [&](std::size_t left) {
        const ViewMatrix::ColumnReader reader = m_snapshot.columnReader(left);
        return std::any_of(b.begin(), b.end(), [&](std::size_t right) {
            return m_rows[right] && isAlive(reader.state(*m_rows[right])) &&
                   areMutuallyAlive(left, right);
        });
    });
}

std::size_t Partitions::findRoot(std::size_t responder) {
    while (m_parents[responder] != responder) {
        m_parents[responder] = m_parents[m_parents[responder]];
        responder = m_parents[responder];
    }
    return responder;
}

void Partitions::unite(std::size_t a, std::size_t b) {
    m_parents[findRoot(b)] = findRoot(a);
}

void Partitions::rebuildGroups() {
    std::vector<std::vector<std::size_t>> byRoot(m_parents.size());
    for (std::size_t responder = 0; responder < m_parents.size(); ++responder) {
        byRoot[findRoot(responder)].push_back(responder);
    }
    m_groups.clear();
    for (auto& group : byRoot) {
        if (!group.empty()) {
            m_groups.push_back(std::move(group));
        }
    }
    std::stable_sort(m_groups.begin(), m_groups.end(),
                     [](const auto& a, const auto& b) { return a.size() > b.size(); });
    m_groupIndexes.assign(m_parents.size(), 0);
    for (std::size_t group = 0; group < m_groups.size(); ++group) {
        for (const std::size_t responder : m_groups[group]) {
            m_groupIndexes[responder] = group;
        }
    }
}

/// Merges groups that are not really partitioned. This is the case if only one group, or only part
/// of a group, has stopped reporting the other group alive.
void Partitions::mergeOverlappingGroups() {
    const auto findOverlap = [this]() -> std::optional<std::pair<std::size_t, std::size_t>> {
        for (std::size_t a = 0; a < m_groups.size(); ++a) {
            for (std::size_t b = a + 1; b < m_groups.size(); ++b) {
                if (!arePartitioned(m_groups[a], m_groups[b])) {
                    return std::pair(m_groups[a].front(), m_groups[b].front());
                }
            }
        }
        return std::nullopt;
    };
    while (const auto overlap = findOverlap()) {
        unite(overlap->first, overlap->second);
        rebuildGroups();
    }
}

/// Returns true if each node of the group lists itself as left.
bool Partitions::hasLeft(const Group& group) const {
    return std::ranges::all_of(group, [this](std::size_t responder) {
        return m_rows[responder] && reportsSelfAsLeft(m_snapshot.matrix(), *m_rows[responder]);
    });
}

/// Merges the groups that have left into the largest remaining group, or else with each other.
void Partitions::mergeLeftGroups() {
    if (!isPartitioned()) {
        return;
    }
    const auto remaining =
        std::ranges::find_if(m_groups, [this](const Group& group) { return !hasLeft(group); });
    const Group& target = remaining == m_groups.end() ? m_groups.front() : *remaining;
    for (const Group& group : m_groups) {
        if (hasLeft(group)) {
            unite(target.front(), group.front());
        }
    }
    rebuildGroups();
}

bool Partitions::isSplitByLonePods() const {
    const auto hasJoined = [this](const Group& group) {
        return group.size() > 1 || !m_loneNodes.contains(m_snapshot.responderName(group.front()));
    };
    return isPartitioned() && std::ranges::count_if(m_groups, hasJoined) <= 1;
}

bool Partitions::areSeparateClusters() const {
    if (!isPartitioned()) {
        return false;
    }
    if (isSplitByLonePods()) {
        return true;
    }
    std::vector<bool> answers(m_snapshot.memberCount(), false);
    for (const auto& row : m_rows) {
        if (row) {
            answers[*row] = true;
        }
    }
    // If Serf lists a responding node as failed, the groups were once one cluster and have been
    // partitioned. A failed node that does not respond may really be dead, so it does not indicate
    // a partition.
    bool hasSerfStatus = false;
    for (const std::size_t member : m_snapshot.nontrivialRows()) {
        const std::optional<SerfStatus> serfStatus = m_snapshot.status(member).serfStatus();
        if (serfStatus) {
            hasSerfStatus = true;
        }
        if (serfStatus == SerfStatus::Failed && answers[member]) {
            return false;
        }
    }
    if (!hasSerfStatus) {
        return false;
    }
    for (std::size_t a = 0; a < m_rows.size(); ++a) {
        for (std::size_t b = 0; b < m_rows.size(); ++b) {
            if (m_groupIndexes[a] != m_groupIndexes[b] &&
                (!m_rows[b] || m_snapshot.reportedState(*m_rows[b], a))) {
                return false;
            }
        }
    }
    return true;
}

/// Counts the pairs in which a node of `a` reports a node of `b` alive.
std::size_t Partitions::countAlive(const Group& a, const Group& b) const {
    std::size_t alive = 0;
    for (const std::size_t left : a) {
        const ViewMatrix::ColumnReader reader = m_snapshot.columnReader(left);
        for (const std::size_t right : b) {
            if (m_rows[right] && isAlive(reader.state(*m_rows[right]))) {
                ++alive;
            }
        }
    }
    return alive;
}

/// Returns true if two groups are partitioned. One group may detect the partition before the other.
/// Such one-sided detection is accepted only if both groups have several nodes, because a single
/// node that loses many peers may itself be faulty.
bool Partitions::arePartitioned(const Group& a, const Group& b) const {
    const std::size_t pairs = a.size() * b.size();
    const auto [fewer, more] = std::minmax({countAlive(a, b), countAlive(b, a)});
    // One group has lost all nodes of the other, which has detected at least half of the loss.
    const bool isForming = fewer == 0 && more <= pairs / 2;
    if (isForming && std::min(a.size(), b.size()) > 1) {
        return true;
    }
    // Each pair of nodes has one entry per direction.
    const std::size_t entries = 2 * pairs;
    return (fewer + more) * kAliveToleranceRatio <= entries;
}

}  // namespace swimscope::diagnosis
