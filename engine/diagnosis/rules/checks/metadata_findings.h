#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// One incarnation, two metadata: one of the two never comes right by itself.
void findMetadataDifference(const ClusterSnapshot& snapshot, std::size_t member,
                            std::vector<Finding>& out);

}  // namespace swimscope::diagnosis
