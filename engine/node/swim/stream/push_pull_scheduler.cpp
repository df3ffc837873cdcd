#include "engine/node/swim/stream/push_pull_scheduler.h"

#include <algorithm>

namespace swimscope::swim {

void PushPullScheduler::start() {
    const base::Duration interval = m_core.options.pushPullInterval;
    if (interval > base::Duration{}) {
        m_core.timers.set({TimerKind::PushPullStagger, 0},
                          m_core.now + m_core.randomStagger(interval));
    }
}

void PushPullScheduler::scheduleNext() {
    m_core.timers.set(
        {TimerKind::PushPull, 0},
        m_core.now + pushPullScale(m_core.options.pushPullInterval, m_core.table.size()));
}

void PushPullScheduler::runPeriodic() {
    scheduleNext();
    if (m_last && m_exchanges.isOpen(*m_last)) {
        return;
    }
    for (const Slot row : choosePeers(1)) {
        m_last = startPushPull(row);
    }
}

void PushPullScheduler::syncNow(std::size_t count, std::span<const base::Endpoint> preferred) {
    // A periodic push/pull in progress carries an older state. Its completion must not be mistaken
    // for that of the last push/pulls.
    if (m_core.hasLeft && count > 0 && m_last) {
        m_exchanges.close(*m_last);
    }
    for (const base::Endpoint& to : preferred.first(std::min(count, preferred.size()))) {
        m_exchanges.pushPull(to, /*join=*/0, {});
    }
    if (!preferred.empty()) {
        return;
    }
    for (const Slot row : choosePeers(count)) {
        startPushPull(row);
    }
}

std::vector<Slot> PushPullScheduler::choosePeers(std::size_t count) {
    return m_core.table.pickRandomRows(count, m_core.random,
                                       [this](Slot row) { return m_core.isEligiblePeer(row); });
}

io::ExchangeId PushPullScheduler::startPushPull(Slot row) {
    return m_exchanges.pushPull(destinationAddress(m_core.table.identity(row)), /*join=*/0,
                                m_core.table.name(row));
}

}  // namespace swimscope::swim
