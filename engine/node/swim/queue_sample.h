#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/common/base/bytes.h"

namespace swimscope::swim {

/// A copy of the front of a broadcast queue.
struct QueueSample {
    struct Entry {
        /// Can contain gossip keys.
        base::Bytes message;
        std::uint32_t transmits = 0;
    };
    /// In the order of transmission.
    std::vector<Entry> entries{};
    /// Number of messages in the whole queue.
    std::size_t size = 0;
    /// Number of transmissions after which a message leaves the queue (protocol.md 5.8).
    std::uint32_t transmitLimit = 0;
};

}  // namespace swimscope::swim
