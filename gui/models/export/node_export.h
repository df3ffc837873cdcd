#pragma once

#include "gui/models/export/export_table.h"

namespace swimscope::gui {

class NodeTableModel;

/// These rows of the nodes' table.
ExportTable exportNodes(const NodeTableModel& model, const QList<int>& rows);

}  // namespace swimscope::gui
