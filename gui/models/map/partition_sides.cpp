#include "gui/models/map/partition_sides.h"

#include <algorithm>

#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::gui {

const diagnosis::Finding* findPartitionFinding(const diagnosis::ClusterStatus& status) {
    using diagnosis::CauseCode;
    const auto separates = [](CauseCode cause) {
        return cause == CauseCode::Partition || cause == CauseCode::PartialPartition ||
               cause == CauseCode::Isolated;
    };
    const auto found = std::ranges::find_if(status.findings, separates, &diagnosis::Finding::cause);
    return found == status.findings.end() ? nullptr : &*found;
}

QHash<NodeName, int> findPartitionSides(const diagnosis::ClusterStatus& status) {
    QHash<NodeName, int> sides;
    // Only a sample of a large cluster is polled. The verdicts cover the other nodes, because those
    // outside the largest group are disputed.
    const auto& groups = status.partitions;
    if (groups.size() == 2 && groups[0].size() > groups[1].size() && status.counts.disputed > 0) {
        for (const diagnosis::MemberStatus& member : status.members) {
            const diagnosis::NodeVerdict& verdict = member.nodeVerdict();
            const auto observer = status.matrix.findObserver(member.name());
            if (observer && status.matrix.isResponding(*observer)) {
                continue;
            }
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

}  // namespace swimscope::gui
