#pragma once

#include <QString>
#include <functional>

#include "gui/models/export/export_table.h"

class QWidget;

namespace swimscope::gui {

/// Asks for a file and writes the rows into it, as its ending says, while the window goes on. What
/// has become of it is told to `done` as a sentence; a failure also by a dialog. The file's name
/// begins with that of the cluster.
void exportRows(ExportTable rows, const QString& cluster, QWidget& window,
                std::function<void(const QString&)> done);

}  // namespace swimscope::gui
