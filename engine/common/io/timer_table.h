#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/common/base/time.h"

namespace swimscope::io {

/// Keyed one-shot timers for a state machine. Timers with equal deadlines fire in the order in
/// which they were set, which keeps runs deterministic.
template <typename Key>
class TimerTable {
public:
    /// Sets a timer, replacing any timer with the same key.
    void set(const Key& key, base::Instant when) {
        cancel(key);
        const Slot slot{when, ++m_sequence};
        m_byTime.emplace(slot, key);
        m_byKey.emplace(key, slot);
        updateNextDeadline();
    }

    void cancel(const Key& key) {
        const auto found = m_byKey.find(key);
        if (found == m_byKey.end()) {
            return;
        }
        m_byTime.erase(found->second);
        m_byKey.erase(found);
        updateNextDeadline();
    }

    bool contains(const Key& key) const { return m_byKey.contains(key); }
    std::size_t size() const { return m_byKey.size(); }

    /// Returns the earliest deadline, or nullopt if no timer is set. Cached, because it is read
    /// after every input.
    std::optional<base::Instant> nextDeadline() const { return m_next; }

    /// Removes the earliest timer that is due at `now` and returns its key, or nullopt if none is
    /// due.
    std::optional<Key> takeDue(base::Instant now) {
        if (!m_next || *m_next > now) {
            return std::nullopt;
        }
        base::check(m_byTime.size() == m_byKey.size());
        Key key = m_byTime.begin()->second;
        m_byTime.erase(m_byTime.begin());
        m_byKey.erase(key);
        updateNextDeadline();
        return key;
    }

private:
    using Slot = std::pair<base::Instant, std::uint64_t>;

    void updateNextDeadline() {
        m_next = m_byTime.empty() ? std::nullopt
                                  : std::optional<base::Instant>(m_byTime.begin()->first.first);
    }

    std::optional<base::Instant> m_next;
    std::map<Slot, Key> m_byTime;
    std::map<Key, Slot> m_byKey;
    std::uint64_t m_sequence = 0;
};

}  // namespace swimscope::io
