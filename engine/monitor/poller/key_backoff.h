#pragma once

#include <algorithm>
#include <cstdint>
#include <map>

#include "engine/common/base/address.h"
#include "engine/common/base/localized_text.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

/// Tracks the addresses whose node works with none of the configured keys. Such a node logs an
/// error for every request, so it is not pinged, and the delay between its polls doubles from
/// kMinKeyBackoff to kMaxKeyBackoff. A new incarnation of the node, as after a restart, ends the
/// current delay. Any other poll result, a change of the keys and a new PollCluster command end the
/// backoff.
class KeyBackoff {
public:
    struct Entry {
        /// Reason of the last failure, which is reported again for each omitted poll.
        base::LocalizedText reason;
        /// Incarnation of the node at that failure, or 0 if no member list contained the node.
        std::uint32_t incarnation = 0;
        base::Duration delay{};
        base::Instant retryAt{};
    };

    void add(base::Instant now, const base::Endpoint& address, const base::LocalizedText& reason,
             std::uint32_t incarnation) {
        if (m_entries.size() >= kMaxHosts && !contains(address)) {
            return;
        }
        Entry& entry = m_entries[address];
        const base::Duration delay = std::clamp(2 * entry.delay, kMinKeyBackoff, kMaxKeyBackoff);
        entry = {reason, incarnation, delay, now + delay};
    }
    void remove(const base::Endpoint& address) { m_revision += m_entries.erase(address); }
    void clear() {
        m_revision += m_entries.size();
        m_entries.clear();
    }

    bool contains(const base::Endpoint& address) const { return m_entries.contains(address); }
    /// Returns the entry if a poll must be omitted now, and otherwise null.
    const Entry* findDelay(base::Instant now, const base::Endpoint& address,
                           std::uint32_t incarnation) const {
        const auto found = m_entries.find(address);
        if (found == m_entries.end() || now >= found->second.retryAt ||
            incarnation > found->second.incarnation) {
            return nullptr;
        }
        return &found->second;
    }
    /// Returns a counter that increases when a backoff ends.
    std::uint64_t revision() const { return m_revision; }

private:
    std::map<base::Endpoint, Entry> m_entries;
    std::uint64_t m_revision = 0;
};

}  // namespace swimscope::poller
