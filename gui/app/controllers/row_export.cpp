#include "gui/app/controllers/row_export.h"

#include <QCoreApplication>
#include <memory>
#include <utility>

#include "gui/bridge/task_runner.h"
#include "gui/widgets/confirm_dialog.h"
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
    done(RowExport::tr("Exporting to %1…").arg(path));
    const auto error = std::make_shared<QString>();
    // The window owns the runner, so closing the window waits until the file is written.
    auto* writer = new TaskRunner(&window);
    writer->run([rows = std::move(rows), path, error] { *error = saveTable(rows, path); },
                [path, error, writer, &window, done = std::move(done)] {
                    writer->deleteLater();
                    if (error->isEmpty()) {
                        return done(RowExport::tr("Table exported to %1").arg(path));
                    }
                    done({});
                    ConfirmDialog::showError(
                        window, RowExport::tr("Export failed"),
                        RowExport::tr("Cannot write %1: %2").arg(path, *error));
                });
}

}  // namespace swimscope::gui
