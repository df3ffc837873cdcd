#include "gui/app/controllers/row_export.h"

#include <QCoreApplication>
#include <utility>

#include "gui/app/controllers/task_dialog.h"
#include "gui/widgets/file_dialogs.h"

namespace swimscope::gui {

namespace {

struct RowExport {
    Q_DECLARE_TR_FUNCTIONS(RowExport)
};

}  // namespace

void exportRows(ExportTable rows, const QString& cluster, QWidget& window,
                std::function<void(const QString&)> done) {
    const QString path =
        chooseFileToSave(window, RowExport::tr("Export table"),
                         datedFileName({cluster, rows.name}) + QStringLiteral(".csv"),
                         {RowExport::tr("CSV files (*.csv)"), RowExport::tr("JSON files (*.json)"),
                          RowExport::tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    TaskDialog::start(
        window, RowExport::tr("Exporting to %1…").arg(path), RowExport::tr("Export failed"),
        [rows = std::move(rows), path](const auto& progress) {
            return saveTable(rows, path, [&progress](int percent) {
                progress->percent = percent;
                return !progress->isCanceled;
            });
        },
        [path, done = std::move(done)] { done(RowExport::tr("Table exported to %1").arg(path)); });
}

}  // namespace swimscope::gui
