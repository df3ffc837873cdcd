#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Reports a member with different metadata at the same incarnation. Gossip never resolves such a
/// conflict.
void detectMetadataConflict(const ClusterSnapshot& snapshot, std::size_t member,
                            std::vector<Finding>& out);

}  // namespace swimscope::diagnosis
