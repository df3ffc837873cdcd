#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "engine/base/time.h"
#include "engine/io/timer_table.h"
#include "engine/poller/limits.h"

namespace swimscope::poller {

/// Requests awaiting a reply, keyed by sequence number, each with its own deadline. Stores at most
/// kMaxPendingAcks entries.
template <typename T>
class PendingAcks {
public:
    /// Adds a pending request. Returns false if the table is full.
    bool add(std::uint32_t seqNo, base::Instant until, T value) {
        if (m_waiting.size() >= kMaxPendingAcks) {
            return false;
        }
        m_waiting.insert_or_assign(seqNo, std::move(value));
        m_timers.set(seqNo, until);
        return true;
    }
    T* find(std::uint32_t seqNo) {
        const auto found = m_waiting.find(seqNo);
        return found == m_waiting.end() ? nullptr : &found->second;
    }
    std::optional<T> take(std::uint32_t seqNo) {
        const auto found = m_waiting.find(seqNo);
        if (found == m_waiting.end()) {
            return std::nullopt;
        }
        std::optional<T> value(std::move(found->second));
        m_waiting.erase(found);
        m_timers.cancel(seqNo);
        return value;
    }
    /// Removes and returns one expired request, if there is any.
    std::optional<T> takeDue(base::Instant now) {
        const auto seqNo = m_timers.takeDue(now);
        return seqNo ? take(*seqNo) : std::nullopt;
    }
    std::optional<base::Instant> deadline() const { return m_timers.nextDeadline(); }
    bool empty() const { return m_waiting.empty(); }
    std::size_t size() const { return m_waiting.size(); }
    void clear() {
        m_waiting.clear();
        m_timers = {};
    }

private:
    std::map<std::uint32_t, T> m_waiting;
    io::TimerTable<std::uint32_t> m_timers;
};

}  // namespace swimscope::poller
