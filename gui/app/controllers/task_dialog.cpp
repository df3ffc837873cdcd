#include "gui/app/controllers/task_dialog.h"

#include <QEvent>
#include <QLabel>
#include <QTimer>
#include <utility>

#include "gui/bridge/background_task.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

TaskDialog::TaskDialog(QWidget& window, const QString& label)
    : QProgressDialog(&window), m_progress(std::make_shared<recording::LoadProgress>()) {
    setWindowTitle(QStringLiteral("Swimscope"));
    setLabel(makeParagraph(this, QStringLiteral("taskLabel")));
    setLabelText(label);
    setCancelButtonText(tr("Cancel"));
    setMinimumWidth(scaled(360));
    setMinimumDuration(500);
    setAutoReset(false);
    setValue(0);
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, [this] { setValue(m_progress->percent); });
    connect(this, &QProgressDialog::canceled, timer, [this, timer] {
        timer->stop();
        m_progress->isCanceled = true;
    });
    timer->start(100);
    window.installEventFilter(this);
}

void TaskDialog::start(QWidget& window, const QString& label, const QString& errorTitle, Job job,
                       std::function<void()> onSuccess) {
    auto* dialog = new TaskDialog(window, label);
    runInBackground(
        dialog->m_worker,
        [job = std::move(job), progress = dialog->m_progress] { return job(progress); }, window,
        [dialog, &window, errorTitle, onSuccess = std::move(onSuccess)](const QString& error) {
            const bool isCanceled = dialog->m_progress->isCanceled;
            const bool closesWindow = dialog->m_closesWindow;
            delete dialog;
            if (!isCanceled && !error.isEmpty()) {
                ConfirmDialog::showError(window, errorTitle, error);
            } else if (closesWindow) {
                window.close();
            } else if (!isCanceled) {
                onSuccess();
            }
        });
}

bool TaskDialog::eventFilter(QObject* watched, QEvent* event) {
    if (watched != parent() || event->type() != QEvent::Close) {
        return QProgressDialog::eventFilter(watched, event);
    }
    m_closesWindow = true;
    event->ignore();
    return true;
}

}  // namespace swimscope::gui

#include "moc_task_dialog.cpp"
