#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Version ranges that do not meet: memberlist checks them over all members, the dead ones too,
/// before every table exchange, and one misfit refuses them all (protocol.md 4.9). Names the
/// culprit: the fewest members whose going would let the exchanges pass.
void findVersionConflicts(const ClusterSnapshot& snapshot, std::vector<Finding>& out);
/// Members that announce the same version bytes, the dead ones too. What our own nodes speak is no
/// fault of the cluster's.
using VersionGroups = std::vector<std::vector<std::size_t>>;
VersionGroups groupByVersions(const ClusterSnapshot& snapshot);

}  // namespace swimscope::diagnosis
