#pragma once

#include <QString>

#include "engine/base/time.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Returns one or two sentences of rich text about an unhealthy node, or an empty string for a
/// healthy one.
QString nodeStatusText(const NodeRecord& record, base::WallTime now);

}  // namespace swimscope::gui
