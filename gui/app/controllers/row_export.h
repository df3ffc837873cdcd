#pragma once

#include <QString>
#include <functional>

#include "gui/models/export/export_table.h"

class QWidget;

namespace swimscope::gui {

/// Prompts for a file name, which defaults to one starting with `cluster`, and writes `rows` in the
/// background. The chosen file type selects the format. On success, `done` receives a status
/// message.
void exportRows(ExportTable rows, const QString& cluster, QWidget& window,
                std::function<void(const QString&)> done);

}  // namespace swimscope::gui
