#include "engine/monitor/poller/waiter_table.h"

namespace swimscope::poller {

bool WaiterTable::deliver(const InputKey& key, Input input) {
    const auto [entry, end] = m_waiters.equal_range(key);
    if (entry == end || !entry->second.inbox->m_signal.hasWaiter()) {
        return false;
    }
    Inbox& inbox = *entry->second.inbox;
    input.elapsed = now() - entry->second.since;
    if (!std::holds_alternative<io::ExchangeId>(key)) {
        std::erase(inbox.m_entries, entry);
        m_waiters.erase(entry);
    }
    inbox.m_input = input;
    inbox.m_signal.notify();
    runNotified();
    return true;
}

void Inbox::expect(InputKey key) {
    m_entries.push_back(
        m_table.m_waiters.emplace(std::move(key), WaiterTable::Waiter{this, m_table.now()}));
}

void Inbox::clear() {
    for (const auto& entry : m_entries) {
        m_table.m_waiters.erase(entry);
    }
    m_entries.clear();
}

}  // namespace swimscope::poller
