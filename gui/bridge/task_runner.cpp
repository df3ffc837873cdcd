#include "gui/bridge/task_runner.h"

#include <QMetaObject>
#include <utility>

namespace swimscope::gui {

TaskRunner::TaskRunner(QObject* parent) : QObject(parent), m_thread([this] { workerLoop(); }) {}

TaskRunner::~TaskRunner() {
    {
        const std::lock_guard<std::mutex> lock(m_mutex);
        m_stopping = true;
    }
    m_wakeUp.notify_one();
    m_thread.join();
}

void TaskRunner::run(std::function<void()> job, std::function<void()> done) {
    {
        const std::lock_guard<std::mutex> lock(m_mutex);
        m_tasks.push_back({std::move(job), std::move(done)});
    }
    m_wakeUp.notify_one();
}

TaskExecutor TaskRunner::executor() {
    return [this](std::function<void()> job, std::function<void()> done) {
        run(std::move(job), std::move(done));
    };
}

void TaskRunner::workerLoop() {
    for (;;) {
        Task task;
        {
            std::unique_lock<std::mutex> lock(m_mutex);
            m_wakeUp.wait(lock, [this] { return m_stopping || !m_tasks.empty(); });
            if (m_stopping) {
                return;
            }
            task = std::move(m_tasks.front());
            m_tasks.pop_front();
        }
        task.job();
        // Release the job's captures on this thread before the completion callback runs.
        task.job = nullptr;
        QMetaObject::invokeMethod(this, std::move(task.done), Qt::QueuedConnection);
    }
}

}  // namespace swimscope::gui

#include "moc_task_runner.cpp"
