#pragma once

#include <QString>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Returns one or two sentences of rich text about an unhealthy node, or an empty string for a
/// healthy one. `now` is in milliseconds since the epoch.
QString nodeStatusText(const NodeRecord& record, qint64 now);

}  // namespace swimscope::gui
