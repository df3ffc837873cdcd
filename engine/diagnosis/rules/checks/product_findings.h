#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

/// Reports a cluster with nodes of two different products, such as Consul and Nomad. This usually
/// happens when a node reuses the address of another cluster's former member, so that the two
/// clusters merge.
void detectMixedProducts(const ClusterSnapshot& snapshot, std::vector<Finding>& out);

}  // namespace swimscope::diagnosis
