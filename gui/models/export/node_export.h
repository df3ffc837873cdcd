#pragma once

#include "gui/models/export/export_table.h"

namespace swimscope::gui {

class NodeTableModel;

/// Exports the given rows of the node table.
ExportTable exportNodes(const NodeTableModel& model, const QList<int>& rows);

}  // namespace swimscope::gui
