#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "engine/simulator/sim/cluster/scheduler.h"

namespace swimscope::sim {

/// The virtual time of a simulation. It starts at 0 and advances to the time of each event taken
/// from the Scheduler.
class VirtualClock {
public:
    base::Instant now() const { return m_now; }
    /// Returns the number of events processed so far.
    std::uint64_t stepCount() const { return m_steps; }
    Scheduler& scheduler() { return m_scheduler; }
    const Scheduler& scheduler() const { return m_scheduler; }
    /// Returns the time of the next event, or nullopt if none is scheduled.
    std::optional<base::Instant> nextEventTime() const {
        return m_scheduler.empty() ? std::nullopt : std::optional(m_scheduler.first().at);
    }

    /// Removes the next event and advances the clock to its time. An event must be scheduled.
    ScheduledEvent takeNextEvent();
    /// Advances the clock without processing events.
    void skipTo(base::Instant when) { m_now = std::max(m_now, when); }

    /// Schedules `callback` for `when`, or for now if `when` is in the past.
    void scheduleAt(base::Instant when, std::function<void()> callback);
    /// Runs and releases the callback of a scheduled Callback event.
    void runCallback(std::uint32_t slot);

private:
    Scheduler m_scheduler;
    base::Instant m_now{};
    std::uint64_t m_steps = 0;
    std::vector<std::function<void()>> m_callbacks;
    std::vector<std::uint32_t> m_freeSlots;
};

}  // namespace swimscope::sim
