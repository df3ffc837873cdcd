#pragma once

#include <QObject>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "gui/models/common/task_executor.h"

namespace swimscope::gui {

/// The one thread beside the GUI's and the engine's: does the models' tasks in the order of
/// asking. Must live and die on the GUI thread; the task under way is finished first, those that
/// still wait are dropped.
class TaskRunner final : public QObject {
    Q_OBJECT

public:
    explicit TaskRunner(QObject* parent = nullptr);
    ~TaskRunner() override;

    void run(std::function<void()> job, std::function<void()> done);
    /// For a model; this must outlive it or the model ask no more.
    TaskExecutor tasks();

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
