#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "engine/sim/cluster/scheduler.h"

namespace swimscope::sim {

/// The time of a simulation, which begins at 0: it is that of the last moment that has come. What
/// is to come stands in the Scheduler.
class VirtualClock {
public:
    base::Instant now() const { return m_now; }
    /// Moments that have come.
    std::uint64_t steps() const { return m_steps; }
    Scheduler& scheduler() { return m_scheduler; }
    const Scheduler& scheduler() const { return m_scheduler; }
    /// When the next moment comes; nothing when none ever will.
    std::optional<base::Instant> next() const {
        return m_scheduler.empty() ? std::nullopt : std::optional(m_scheduler.first().at);
    }

    /// Its time is now the time; only when there is one.
    ScheduledEvent take();
    /// Nothing happens until then.
    void skipTo(base::Instant when) { m_now = std::max(m_now, when); }

    /// Calls `what` when the time has come, which is now at the earliest.
    void at(base::Instant when, std::function<void()> callback);
    /// What a moment of the kind Chore is about.
    void runCallback(std::uint32_t slot);

private:
    Scheduler m_scheduler;
    base::Instant m_now{};
    std::uint64_t m_steps = 0;
    std::vector<std::function<void()>> m_callbacks;
    std::vector<std::uint32_t> m_freeSlots;
};

}  // namespace swimscope::sim
