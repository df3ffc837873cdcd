#pragma once

#include <QHash>

#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Returns the active finding about nodes that are cut off from each other, or null.
const diagnosis::Finding* findPartitionFinding(const diagnosis::ClusterStatus& status);

/// Returns the index into ClusterStatus::partitions of each node whose group is known.
QHash<NodeName, int> findPartitionSides(const diagnosis::ClusterStatus& status);

}  // namespace swimscope::gui
