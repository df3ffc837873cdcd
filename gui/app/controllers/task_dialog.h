#pragma once

#include <QProgressDialog>
#include <QThreadPool>
#include <functional>
#include <memory>

#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::gui {

/// Runs one file operation off the GUI thread. If the operation is slow, the dialog shows its
/// progress and a Cancel button without blocking the window. A request to close the window is
/// deferred until the operation has ended.
class TaskDialog final : public QProgressDialog {
    Q_OBJECT

public:
    /// Updates and polls `progress`. Returns an error message, or an empty string on success.
    using Job = std::function<QString(const std::shared_ptr<recording::LoadProgress>& progress)>;

    /// Starts `job`, and calls `onSuccess` on the GUI thread if it succeeds. An error is shown
    /// under `errorTitle` unless the user has canceled.
    static void start(QWidget& window, const QString& label, const QString& errorTitle, Job job,
                      std::function<void()> onSuccess);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    TaskDialog(QWidget& window, const QString& label);

    const std::shared_ptr<recording::LoadProgress> m_progress;
    bool m_closesWindow = false;
    /// Its destructor waits for the job.
    QThreadPool m_worker;
};

}  // namespace swimscope::gui
