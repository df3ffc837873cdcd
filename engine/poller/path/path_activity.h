#pragma once

#include <deque>
#include <memory>
#include <utility>
#include <variant>

#include "engine/poller/path/path_probe.h"

namespace swimscope::poller {

/// Runs ping series and padded pings in the order of their commands, kMaxRunningPathProbes at a
/// time. Rejects a command while the same probe is pending for that address.
class PathActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    bool handleAck(base::Instant now, const base::Endpoint& from, const wire::Ack& ack) override;
    bool handleNack(base::Instant now, const base::Endpoint& from, const wire::Nack& nack) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    using Command = std::variant<SendPingSeries, SendPaddedPings>;
    struct Task {
        PollerCommandId id = 0;
        Command command;
        /// Null while the task is queued.
        std::unique_ptr<PathProbe> probe = {};
    };

    void enqueue(PollerCommandId id, const Command& command, const base::Endpoint& address);
    /// Starts or advances the task if it is due. Returns true if it has completed.
    bool run(base::Instant now, Task& task);

    /// The first kMaxRunningPathProbes tasks may run.
    std::deque<Task> m_tasks;
};

}  // namespace swimscope::poller
