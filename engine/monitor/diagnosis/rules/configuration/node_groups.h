#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "engine/monitor/diagnosis/state/cluster_snapshot.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/thresholds.h"

/// Helpers for rules that compare a setting across nodes. A group map has the setting's value as
/// its key and a vector of nodes as its value.
namespace swimscope::diagnosis {

/// Responders by the index of their primary key. Nullopt stands for plaintext.
using RespondersByKey = std::map<std::optional<std::size_t>, std::vector<std::size_t>>;

/// Omits nodes that are run by a Swimscope instance.
inline RespondersByKey groupRespondersByKey(const ClusterSnapshot& snapshot) {
    RespondersByKey groups;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        if (!isVisitor(snapshot, snapshot.responderName(responder))) {
            groups[snapshot.view(responder).key()].push_back(responder);
        }
    }
    return groups;
}

template <typename Groups>
auto findLargestGroup(const Groups& groups) {
    return std::ranges::max_element(groups, {},
                                    [](const auto& group) { return group.second.size(); });
}

/// Returns the group that forms a clear majority, or null if there is none.
template <typename Groups>
const typename Groups::value_type* findMajorityGroup(const Groups& groups) {
    std::size_t total = 0;
    for (const auto& [value, nodes] : groups) {
        total += nodes.size();
    }
    const auto largest = findLargestGroup(groups);
    return total >= kMinSettingGroup &&
                   double(largest->second.size()) / double(total) >= kSettingMajority
               ? &*largest
               : nullptr;
}

/// Returns the severity of a setting that cuts off `count` nodes, which is that of as many dead
/// nodes.
inline Severity findCutOffSeverity(const ClusterSnapshot& snapshot, std::size_t count) {
    const std::size_t nodeCount = snapshot.memberCount() - snapshot.memberIndex().counts.left;
    return 3 * count > nodeCount ? Severity::Critical : Severity::Warning;
}

}  // namespace swimscope::diagnosis
