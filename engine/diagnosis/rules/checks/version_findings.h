#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Reports incompatible version ranges. memberlist checks the versions of all members, including
/// dead ones, before every push/pull, so one incompatible member blocks every push/pull
/// (protocol.md 4.9). The finding blames the smallest set of members whose removal resolves the
/// conflict.
void detectVersionConflicts(const ClusterSnapshot& snapshot, std::vector<Finding>& out);
/// Members grouped by their version bytes, including dead members and excluding Swimscope nodes.
using VersionGroups = std::vector<std::vector<std::size_t>>;
VersionGroups groupByVersions(const ClusterSnapshot& snapshot);

}  // namespace swimscope::diagnosis
