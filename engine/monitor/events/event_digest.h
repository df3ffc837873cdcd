#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/events/event_record.h"

namespace swimscope::events {

/// Keeps the part of an event stream that a keyframe or a new history file needs: the
/// latest event of each kind that describes a state, and the most recent other events. Routine
/// events, such as pings, have their own limit, so they never displace changes and messages. Not
/// thread-safe.
class EventDigest {
public:
    /// Keeps up to `capacity` routine events, journal entries and others, within `maxBytes` bytes
    /// each.
    EventDigest(std::size_t capacity, std::size_t maxBytes)
        : m_capacity(capacity), m_maxBytes(maxBytes) {}

    void add(const EventRecord& record);
    /// Returns the kept events in their original order.
    std::vector<EventRecord> records() const;

private:
    struct Numbered {
        std::uint64_t number = 0;
        EventRecord record;
    };
    struct Log {
        std::deque<Numbered> records;
        std::size_t bytes = 0;
    };

    /// Returns the kept record that `record` updates, or null.
    EventRecord* findEarlierMessage(const EventRecord& record);

    void append(Log& log, const EventRecord& record);

    std::size_t m_capacity;
    std::size_t m_maxBytes;
    std::uint64_t m_count = 0;
    /// Indexed by the event's alternative and, for suspicions, by the node name.
    std::map<std::pair<std::size_t, std::string>, Numbered> m_states;
    Log m_routine;
    Log m_notable;
    Log m_journal;
};

}  // namespace swimscope::events
