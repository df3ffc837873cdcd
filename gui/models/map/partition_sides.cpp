#include "gui/models/map/partition_sides.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::gui {
namespace {

using PartitionSides = QHash<NodeName, int>;

struct TestedPeers {
    NodeNames reached;
    NodeNames unreached;
};

PartitionSides findSidesInViews(const diagnosis::ClusterStatus& status) {
    PartitionSides sides;
    // Only a sample of a large cluster is polled. The verdicts cover the other nodes, because those
    // outside the largest group are disputed.
    const auto& groups = status.partitions;
    if (groups.size() == 2 && groups[0].size() > groups[1].size() && status.counts.disputed > 0) {
        for (const diagnosis::MemberStatus& member : status.members) {
            const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
            if (verdict.disputed || verdict.verdict == diagnosis::Verdict::Alive) {
                sides.insert(NodeName(member.name()), verdict.disputed ? 1 : 0);
            }
        }
    }
    for (std::size_t side = 0; side < groups.size(); ++side) {
        for (const std::string& name : groups[side]) {
            sides.insert(NodeName(name), static_cast<int>(side));
        }
    }
    return sides;
}

/// Returns the first group with a working link to the node and no broken one.
std::optional<int> findReachedSide(const TestedPeers& peers, const PartitionSides& sides) {
    std::set<int> reached;
    for (const NodeName& peer : peers.reached) {
        if (sides.contains(peer)) {
            reached.insert(sides[peer]);
        }
    }
    for (const NodeName& peer : peers.unreached) {
        if (sides.contains(peer)) {
            reached.erase(sides[peer]);
        }
    }
    return reached.empty() ? std::nullopt : std::optional(*reached.begin());
}

bool isDownOrUnlisted(const diagnosis::ClusterStatus& status, const NodeName& name) {
    const diagnosis::MemberStatus* member = status.find(name.wireBytes());
    if (member == nullptr || member->history()->currentAbsence) {
        return true;
    }
    return member->verdict() == diagnosis::Verdict::Dead ||
           member->verdict() == diagnosis::Verdict::Left;
}

PartitionSides findSidesInLinks(const diagnosis::ClusterStatus& status,
                                const std::vector<TestedLink>& links) {
    std::map<NodeName, TestedPeers> peers;
    for (const TestedLink& link : links) {
        if (isDownOrUnlisted(status, link.from) || isDownOrUnlisted(status, link.to)) {
            continue;
        }
        const auto list = link.isBroken ? &TestedPeers::unreached : &TestedPeers::reached;
        (peers[link.from].*list).append(link.to);
        (peers[link.to].*list).append(link.from);
    }
    // The nodes with the most results go first, because the others were tested against them.
    std::multimap<qsizetype, NodeName, std::greater<>> order;
    for (const auto& [name, tested] : peers) {
        if (!tested.unreached.isEmpty()) {
            order.emplace(tested.reached.size() + tested.unreached.size(), name);
        }
    }
    PartitionSides sides;
    for (const auto& [results, name] : order) {
        const auto unusedSide = static_cast<int>(sides.size());
        sides.insert(name, findReachedSide(peers[name], sides).value_or(unusedSide));
    }
    return sides;
}

}  // namespace

const diagnosis::Finding* findPartitionFinding(const diagnosis::ClusterStatus& status) {
    using diagnosis::CauseCode;
    const auto separates = [](CauseCode cause) {
        return cause == CauseCode::Partition || cause == CauseCode::PartialPartition ||
               cause == CauseCode::Isolated;
    };
    const auto found = std::ranges::find_if(status.findings, separates, &diagnosis::Finding::cause);
    return found == status.findings.end() ? nullptr : &*found;
}

QHash<NodeName, int> findPartitionSides(const diagnosis::ClusterStatus& status,
                                        const std::vector<TestedLink>& links) {
    return status.partitions.empty() ? findSidesInLinks(status, links) : findSidesInViews(status);
}

}  // namespace swimscope::gui
