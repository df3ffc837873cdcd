#pragma once

#include "gui/models/plain_table.h"

namespace swimscope::gui {

class NodeTableModel;

/// These rows of the nodes' table.
ExportTable exportNodes(const NodeTableModel& model, const QList<int>& rows);

}  // namespace swimscope::gui
