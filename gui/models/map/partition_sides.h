#pragma once

#include <QHash>
#include <vector>

#include "engine/diagnosis/cluster_status_ref.h"
#include "engine/diagnosis/finding.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connectivity/connectivity_model.h"

namespace swimscope::gui {

/// Returns the active finding about nodes that are cut off from each other, or null.
const diagnosis::Finding* findPartitionFinding(const diagnosis::ClusterStatus& status);

/// Returns a group number for each node whose side of a partition is known. The groups are those of
/// the member views. The views of a partial or recent partition still agree, so its groups follow
/// from `links`, and a bridge is in none of them.
QHash<NodeName, int> findPartitionSides(const diagnosis::ClusterStatus& status,
                                        const std::vector<TestedLink>& links);

}  // namespace swimscope::gui
