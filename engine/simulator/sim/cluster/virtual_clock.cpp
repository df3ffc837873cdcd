#include "engine/simulator/sim/cluster/virtual_clock.h"

#include <algorithm>
#include <utility>

namespace swimscope::sim {

ScheduledEvent VirtualClock::takeNextEvent() {
    const ScheduledEvent event = m_scheduler.takeFirst();
    m_now = event.at;
    ++m_steps;
    return event;
}

void VirtualClock::scheduleAt(base::Instant when, std::function<void()> callback) {
    std::uint32_t slot = 0;
    if (m_freeSlots.empty()) {
        slot = static_cast<std::uint32_t>(m_callbacks.size());
        m_callbacks.emplace_back();
    } else {
        slot = m_freeSlots.back();
        m_freeSlots.pop_back();
    }
    m_callbacks[slot] = std::move(callback);
    m_scheduler.schedule(std::max(when, m_now), ScheduledEventKind::Callback, slot);
}

void VirtualClock::runCallback(std::uint32_t slot) {
    const std::function<void()> callback = std::move(m_callbacks[slot]);
    m_callbacks[slot] = nullptr;
    m_freeSlots.push_back(slot);
    callback();
}

}  // namespace swimscope::sim
