#pragma once

#include <coroutine>
#include <functional>
#include <map>
#include <optional>

#include "engine/common/base/time.h"
#include "engine/common/io/task.h"

namespace swimscope::io {

class Scheduler;
class Signal;

/// Awaitable that suspends a task until a deadline or a Signal. A deadline that has passed does not
/// suspend the task, and Instant::max() never passes.
class [[nodiscard]] Wait {
public:
    Wait(Scheduler& scheduler, base::Instant deadline, Signal* signal = nullptr)
        : m_scheduler(scheduler), m_deadline(deadline), m_signal(signal) {}
    Wait(const Wait&) = delete;
    Wait& operator=(const Wait&) = delete;
    ~Wait();

    bool await_ready() const;
    void await_suspend(std::coroutine_handle<> task);
    void await_resume();

private:
    friend class Scheduler;
    friend class Signal;
    /// Entries with equal times keep their order of insertion.
    using Queue = std::multimap<base::Instant, Wait*>;

    void enqueue(Queue& queue, base::Instant time);
    void dequeue();
    void resume();

    Scheduler& m_scheduler;
    base::Instant m_deadline;
    Signal* m_signal;
    std::coroutine_handle<> m_task;
    Queue* m_queue = nullptr;
    Queue::iterator m_position;
};

/// Resumes the tasks of one state machine in a deterministic order. Reads no clock: the state
/// machine calls setTime() before each input and runNotified() after it. Must outlive the tasks.
class Scheduler {
public:
    Scheduler() = default;
    Scheduler(const Scheduler&) = delete;
    Scheduler& operator=(const Scheduler&) = delete;

    /// Returns the time of the current input.
    base::Instant now() const { return m_now; }
    Wait sleepUntil(base::Instant time) { return Wait(*this, time); }

    void setTime(base::Instant now) { m_now = now; }
    /// Resumes the notified tasks in the order of their notifications. Fires no timeout, so that a
    /// state machine that was blocked can first process the responses that have arrived meanwhile.
    void runNotified();
    /// Resumes the tasks whose deadlines have passed, earliest first, and then the notified ones.
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

private:
    friend class Wait;
    friend class Signal;

    base::Instant m_now{};
    Wait::Queue m_timers;
    Wait::Queue m_notified;
};

/// An auto-reset event for one waiting task, which the signal must outlive.
class Signal {
public:
    explicit Signal(Scheduler& scheduler) : m_scheduler(scheduler) {}
    Signal(const Signal&) = delete;
    Signal& operator=(const Signal&) = delete;
    ~Signal() { base::check(!hasWaiter()); }

    Wait wait(base::Instant deadline = base::Instant::max()) {
        return Wait(m_scheduler, deadline, this);
    }
    /// Ends the current wait, or else the next one. The task does not run during this call.
    void notify();
    bool hasWaiter() const { return m_waiter != nullptr; }

private:
    friend class Wait;

    Scheduler& m_scheduler;
    Wait* m_waiter = nullptr;
    bool m_isSet = false;
};

/// Calls a function once the running task has suspended or finished, so the function may cancel
/// that task. Several requests before the call count as one.
class DeferredCall {
public:
    using Function = std::function<void(base::Instant now)>;

    DeferredCall(Scheduler& scheduler, Function function);

    void request() { m_signal.notify(); }

private:
    Task<> run(Scheduler& scheduler, Function function);

    Signal m_signal;
    Task<> m_task;
};

}  // namespace swimscope::io
