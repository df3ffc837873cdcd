#pragma once

#include <QString>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Returns one or two sentences of rich text about an unhealthy node, or an empty string for a
/// healthy one. `status` provides the addresses for labelNode().
QString nodeStatusText(const NodeRecord& record, base::WallTime now,
                       const diagnosis::ClusterStatus* status = nullptr);

}  // namespace swimscope::gui
