#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"

namespace swimscope::events {

/// Maximum size of LocalNodeSample::queue.
inline constexpr std::size_t kMaxSampledBroadcasts = 50;

/// A message that the local node is gossiping.
struct QueuedBroadcast {
    /// The protocol's name of the message, such as "alive" or "user event".
    std::string type{};
    base::Phrase content{};
    std::uint32_t transmits = 0;
    /// Number of transmissions after which the message leaves the queue.
    std::uint32_t transmitLimit = 0;

    bool operator==(const QueuedBroadcast&) const = default;
};

/// The internal state of the local node. Emitted on a change while session::WatchCommand requests
/// it, and never recorded. The engine converts all payloads to text, so that no key leaves it.
struct LocalNodeSample {
    /// Previews of the delegate's LocalState and AckPayload. Empty if the node sends none.
    base::Phrase pushPullState{};
    base::Phrase ackPayload{};
    /// See swim::Options.
    base::Duration probeInterval{};
    base::Duration gossipInterval{};
    std::uint64_t gossipNodes = 0;
    /// Lifeguard health score, from 0 (healthy) to `maxHealthScore`.
    std::uint32_t healthScore = 0;
    std::uint32_t maxHealthScore = 0;
    std::uint64_t keyCount = 0;
    /// The next messages of memberlist's queue, followed by those of Serf's queues.
    std::vector<QueuedBroadcast> queue{};
    /// Number of messages in all queues.
    std::uint64_t queueSize = 0;

    bool operator==(const LocalNodeSample&) const = default;
};

}  // namespace swimscope::events
