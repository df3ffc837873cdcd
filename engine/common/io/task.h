#pragma once

#include <coroutine>
#include <cstddef>
#include <exception>
#include <functional>
#include <list>
#include <optional>
#include <type_traits>
#include <utility>

#include "engine/common/base/check.h"

namespace swimscope::io {

namespace detail {

template <typename T>
struct TaskResult {
    void return_value(T result) { value.emplace(std::move(result)); }
    std::optional<T> value;
};

template <>
struct TaskResult<void> {
    void return_void() {}
};

}  // namespace detail

/// A coroutine of a sans-I/O state machine. A task starts when it is called, and runs until it
/// awaits another task or a Scheduler. All tasks of a state machine run on one thread.
///
/// `co_await f()` runs `f` as a subroutine. Storing the Task runs `f` concurrently instead.
/// Destroying or overwriting a Task cancels the coroutine: its local variables are destroyed,
/// including its connections and the task that it awaits. An exception terminates the program.
///
/// Any other code can run during a suspension, so these rules apply:
///
/// 1. A task that is awaited at once may take references to the caller's variables. A stored task
///    takes its arguments by value, except for objects that outlive the Task.
/// 2. A Task is declared after the variables and data members that its coroutine uses.
/// 3. A view of an input and a pointer into a shared container are invalid after `co_await`.
/// 4. A task may cancel any task except itself and its callers. DeferredCall lifts that limit.
/// 5. A lambda is never a coroutine, because its captures are not part of the coroutine's frame.
template <typename T = void>
class [[nodiscard]] Task {
public:
    struct promise_type;
    using Handle = std::coroutine_handle<promise_type>;

    struct FinalAwaiter : std::suspend_always {
        // The continuation destroys the frame, so it is moved out of the frame first.
        void await_suspend(Handle handle) const noexcept {
            const std::function<void()> continuation = std::move(handle.promise().continuation);
            if (continuation) {
                continuation();
            }
        }
    };
    struct promise_type : detail::TaskResult<T> {
        /// Prevents aggregate initialization from the coroutine's arguments.
        promise_type() = default;

        Task get_return_object() { return Task(Handle::from_promise(*this)); }
        std::suspend_never initial_suspend() noexcept { return {}; }
        FinalAwaiter final_suspend() noexcept { return {}; }
        void unhandled_exception() { std::terminate(); }

        std::function<void()> continuation;
    };

    Task() = default;
    Task(Task&& other) noexcept : m_handle(std::exchange(other.m_handle, {})) {}
    Task& operator=(Task&& other) noexcept {
        Task replaced(std::move(other));
        std::swap(m_handle, replaced.m_handle);
        return *this;
    }
    ~Task() {
        if (m_handle) {
            m_handle.destroy();
        }
    }

    /// Returns true if this object has a coroutine, even a finished one.
    bool hasStarted() const { return static_cast<bool>(m_handle); }
    bool isPending() const { return m_handle && !m_handle.done(); }

    /// Suspends the caller only if the task is pending. The depth of the stack is therefore bounded
    /// by the nesting of the tasks, even without tail calls.
    auto operator co_await() && {
        base::check(hasStarted());
        return Awaiter{m_handle};
    }

private:
    friend class TaskGroup;

    struct Awaiter {
        bool await_ready() const { return handle.done(); }
        void await_suspend(std::coroutine_handle<> caller) {
            handle.promise().continuation = [caller] { caller.resume(); };
        }
        T await_resume() {
            if constexpr (!std::is_void_v<T>) {
                return std::move(*handle.promise().value);
            }
        }

        Handle handle;
    };

    explicit Task(Handle handle) : m_handle(handle) {}

    Handle m_handle;
};

/// Owns concurrent tasks, and destroys each one when it finishes.
class TaskGroup {
public:
    TaskGroup() = default;
    TaskGroup(const TaskGroup&) = delete;
    TaskGroup& operator=(const TaskGroup&) = delete;
    ~TaskGroup() { cancel(); }

    void add(Task<> task) {
        if (task.isPending()) {
            const auto entry = m_tasks.insert(m_tasks.end(), std::move(task));
            entry->m_handle.promise().continuation = [this, entry] { m_tasks.erase(entry); };
        }
    }
    /// Cancels all tasks, oldest first.
    void cancel() {
        while (!m_tasks.empty()) {
            m_tasks.pop_front();
        }
    }
    std::size_t size() const { return m_tasks.size(); }
    bool empty() const { return m_tasks.empty(); }

private:
    std::list<Task<>> m_tasks;
};

}  // namespace swimscope::io
