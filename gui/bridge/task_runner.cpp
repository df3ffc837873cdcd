#include "gui/bridge/task_runner.h"

#include <QMetaObject>
#include <utility>

namespace swimscope::gui {

TaskRunner::TaskRunner(QObject* parent) : QObject(parent), m_thread([this] { work(); }) {}

TaskRunner::~TaskRunner() {
    {
        const std::lock_guard<std::mutex> hold(m_lock);
        m_ends = true;
    }
    m_more.notify_one();
    m_thread.join();
}

void TaskRunner::run(std::function<void()> job, std::function<void()> done) {
    {
        const std::lock_guard<std::mutex> hold(m_lock);
        m_tasks.push_back({std::move(job), std::move(done)});
    }
    m_more.notify_one();
}

Tasks TaskRunner::tasks() {
    return [this](std::function<void()> job, std::function<void()> done) {
        run(std::move(job), std::move(done));
    };
}

void TaskRunner::work() {
    for (;;) {
        Task task;
        {
            std::unique_lock<std::mutex> hold(m_lock);
            m_more.wait(hold, [this] { return m_ends || !m_tasks.empty(); });
            if (m_ends) {
                return;
            }
            task = std::move(m_tasks.front());
            m_tasks.pop_front();
        }
        task.job();
        // What the job holds is let go here, before anybody else may be the last to hold it.
        task.job = nullptr;
        QMetaObject::invokeMethod(this, std::move(task.done), Qt::QueuedConnection);
    }
}

}  // namespace swimscope::gui

#include "moc_task_runner.cpp"
