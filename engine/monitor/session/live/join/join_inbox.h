#pragma once

#include <deque>
#include <optional>
#include <utility>
#include <variant>

#include "engine/common/io/scheduler.h"
#include "engine/monitor/session/live/monitor/join_input.h"

namespace swimscope::session {

/// A channel with timeouts for the one running task of a JoinSupervisor. Inputs are queued until
/// resume(), because they arrive inside a transport's callback, where the task must not destroy the
/// local node. The inbox must outlive the task. For the engine thread only.
class JoinInbox {
public:
    /// Returns the next input, or nullopt at `deadline`.
    io::Task<std::optional<JoinInput>> receiveAny(base::Instant deadline);
    /// Returns the next input of this type, or nullopt at `deadline`. Discards other inputs.
    template <typename Input>
    io::Task<std::optional<Input>> receive(base::Instant deadline) {
        for (;;) {
            std::optional<JoinInput> input = co_await receiveAny(deadline);
            if (!input) {
                co_return std::nullopt;
            }
            if (auto* wanted = std::get_if<Input>(&*input)) {
                co_return std::move(*wanted);
            }
        }
    }
    /// Discards all inputs for `duration`.
    io::Task<> wait(base::Duration duration);

    base::Instant now() const { return m_scheduler.now(); }
    void setTime(base::Instant now) { m_scheduler.setTime(now); }
    bool hasInputs() const { return !m_inputs.empty(); }
    /// Queues the input if a task is waiting, and discards it otherwise.
    void post(JoinInput input);
    /// Discards the inputs of a canceled task.
    void clear() { m_inputs.clear(); }
    /// Returns when resume() must be called.
    std::optional<base::Instant> deadline() const;
    /// Runs the task until it has finished or has received all queued inputs.
    void resume();

private:
    io::Scheduler m_scheduler;
    io::Signal m_signal{m_scheduler};
    std::deque<JoinInput> m_inputs;
};

}  // namespace swimscope::session
