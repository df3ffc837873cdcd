#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Reports a cluster with nodes of two different products, which usually results from a reused
/// address.
void detectMixedProducts(const ClusterSnapshot& snapshot, std::vector<Finding>& out);

}  // namespace swimscope::diagnosis
