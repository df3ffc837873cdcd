#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Members of two applications in one cluster: somebody's address was reused.
void findMergedProducts(const ClusterSnapshot& snapshot, std::vector<Finding>& out);

}  // namespace swimscope::diagnosis
