#pragma once

#include <QString>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// One or two sentences about a node in trouble, as rich text; empty for one that is alive and
/// well. `now` in milliseconds since the epoch, or of the lab's time.
QString nodeStatusText(const NodeRecord& record, qint64 now);

}  // namespace swimscope::gui
