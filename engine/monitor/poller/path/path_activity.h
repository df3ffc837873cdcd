#pragma once

#include <algorithm>
#include <list>
#include <variant>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

/// Runs ping series and padded pings in the order of their commands, kMaxRunningPathProbes at a
/// time. Rejects a command while the same probe is pending for that address.
class PathActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    using Command = std::variant<SendPingSeries, SendPaddedPings>;
    struct Probe {
        PollerCommandId id = 0;
        Command command;
    };

    void enqueue(PollerCommandId id, const Command& command, const base::Endpoint& address);
    bool canStartProbe() const {
        return m_runningCount < std::min(m_probes.size(), kMaxRunningPathProbes);
    }
    io::Task<> run(std::list<Probe>::iterator probe);

    /// The running probes, followed by the queued ones.
    std::list<Probe> m_probes;
    std::size_t m_runningCount = 0;
    io::TaskGroup m_tasks;
};

}  // namespace swimscope::poller
