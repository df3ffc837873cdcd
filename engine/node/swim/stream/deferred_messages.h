#pragma once

#include <cstddef>
#include <list>

#include "engine/node/swim/stream/exchange.h"

namespace swimscope::swim {

/// Queue of complete TCP user messages that wait for the application. They are stored compressed,
/// so none takes more memory than it took on the wire. They are stored decrypted, because their key
/// may be removed in the meantime.
class DeferredMessages {
public:
    struct Entry {
        io::ExchangeId id;
        base::Endpoint from;
        base::Instant receivedAt;
        base::Bytes encoded;
    };

    /// Appends the user message that `exchange` has decoded.
    void add(const Exchange& exchange);
    /// Removes and decodes the oldest message. The queue must not be empty.
    MessageReceived takeOldest();
    /// Returns null if the queue is empty.
    const Entry* oldest() const { return m_entries.empty() ? nullptr : &m_entries.front(); }
    std::size_t bytes() const { return m_bytes; }
    bool isFull() const;

private:
    /// An empty std::deque would allocate memory in every simulated node.
    std::list<Entry> m_entries;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::swim
