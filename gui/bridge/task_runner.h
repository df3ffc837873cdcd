#pragma once

#include <QObject>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "gui/models/common/task_executor.h"

namespace swimscope::gui {

/// Runs the models' tasks in FIFO order on one worker thread. Create and destroy it on the GUI
/// thread. The destructor waits for the running task and drops the queued ones.
class TaskRunner final : public QObject {
    Q_OBJECT

public:
    explicit TaskRunner(QObject* parent = nullptr);
    ~TaskRunner() override;

    void run(std::function<void()> job, std::function<void()> done);
    /// Returns a function with which a model submits tasks. It must not be called after the runner
    /// is destroyed.
    TaskExecutor executor();

private:
    struct Task {
        std::function<void()> job;
        std::function<void()> done;
    };
    void workerLoop();

    std::mutex m_mutex;
    std::condition_variable m_wakeUp;
    std::deque<Task> m_tasks;
    bool m_stopping = false;
    std::thread m_thread;
};

}  // namespace swimscope::gui
