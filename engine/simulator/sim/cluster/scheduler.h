#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/common/base/time.h"

namespace swimscope::sim {

/// The kind of a scheduled event. It determines what the event's index refers to.
enum class ScheduledEventKind : std::uint8_t {
    /// A node's deadline; the index is its host.
    Deadline,
    /// A UDP packet arrives; the index is its slot in the packet pool.
    Datagram,
    /// A TCP segment arrives; the index is its slot.
    Segment,
    /// A connection timer fires (dial or retransmit); the index is the connection.
    Connection,
    /// A slow host's next input becomes ready; the index is the host.
    Inbox,
    /// An infrequent event with its own callback; the index is the callback's slot.
    Callback,
};

/// An event scheduled in virtual time. The meaning of `detail` depends on the kind. For example, a
/// packet arrival stores the packet's serial number there, so that a stale event can be recognized.
struct ScheduledEvent {
    base::Instant at{};
    std::uint64_t sequence = 0;
    ScheduledEventKind kind = ScheduledEventKind::Callback;
    std::uint32_t index = 0;
    std::uint32_t detail = 0;
};

/// The most recently scheduled Deadline event of a state machine. Scheduled events cannot be
/// canceled, so Deadline events with any other sequence number are ignored.
struct ArmedDeadline {
    /// 0 if no event is scheduled.
    std::uint64_t sequence = 0;
    base::Instant at{};
};

/// The simulation's event queue. Events are ordered by time and then by insertion order, so runs
/// are reproducible. The next few events are kept in a sorted array so that their targets can be
/// prefetched. The other events are stored as 32-byte values in a 4-ary heap. Such a heap has half
/// the depth of a binary heap, and the four children of an entry fit in two cache lines. The
/// benchmark scheduleAndPop/100000 takes about twice as long with std::priority_queue. Events are
/// never canceled; their handlers detect and ignore stale ones.
class Scheduler {
public:
    /// Schedules an event and returns its sequence number.
    std::uint64_t schedule(base::Instant at, ScheduledEventKind kind, std::uint32_t index,
                           std::uint32_t detail = 0);

    bool empty() const { return m_sortedCount == 0; }
    std::size_t size() const { return m_sortedCount + m_heap.size(); }
    /// Returns the earliest event. The queue must not be empty.
    const ScheduledEvent& first() const { return m_next[0]; }
    /// Returns up to kLookahead of the next events, in order. The result is empty only if the queue
    /// is empty.
    std::span<const ScheduledEvent> upcoming() const { return {m_next.data(), m_sortedCount}; }
    static constexpr std::size_t kLookahead = 8;
    /// Removes and returns the earliest event. The queue must not be empty.
    ScheduledEvent takeFirst();

private:
    void push(const ScheduledEvent& event);
    ScheduledEvent pop();

    /// Sorted events that precede every event in the heap.
    std::array<ScheduledEvent, kLookahead> m_next;
    std::size_t m_sortedCount = 0;
    std::vector<ScheduledEvent> m_heap;
    std::uint64_t m_sequence = 0;
};

}  // namespace swimscope::sim
