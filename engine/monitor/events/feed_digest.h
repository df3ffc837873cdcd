#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/events/feed.h"

namespace swimscope::events {

/// Returns `update` with the longer of the two payloads, because a full queue truncates updates.
MessageRef keepLongerPayload(const MessageRef& update, const MessageRecord& earlier);

/// Keeps the part of a feed that a consumer needs in order to start from nothing: the latest record
/// of each state and of each message, and the most recent other records. Measurements and routine
/// entries have their own limit, so they never displace the journal and the messages. A status
/// loses its lists of events. Not thread-safe.
class FeedDigest {
public:
    /// Keeps up to `capacity` routine records, messages and other records, within `maxBytes` each.
    FeedDigest(std::size_t capacity, std::size_t maxBytes)
        : m_capacity(capacity), m_maxBytes(maxBytes) {}

    void add(const FeedRecord& record);
    /// Returns the status, so that the nodes are known, and then the kept records in their
    /// original order, which include that status again. A message stays at its first position.
    std::vector<FeedRecord> records() const;

private:
    /// Records by their position in the feed.
    struct Log {
        std::map<std::uint64_t, FeedRecord> records;
        std::size_t bytes = 0;
    };

    void store(Log& log, std::uint64_t position, const FeedRecord& record);

    std::size_t m_capacity;
    std::size_t m_maxBytes;
    std::uint64_t m_count = 0;
    /// The position and the record of each state.
    std::map<std::string, std::pair<std::uint64_t, FeedRecord>> m_states;
    Log m_routine;
    Log m_notable;
    Log m_messages;
    std::map<MessageId, std::uint64_t> m_messagePositions;
};

}  // namespace swimscope::events
