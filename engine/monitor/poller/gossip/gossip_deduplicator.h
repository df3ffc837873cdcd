#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "engine/monitor/poller/event.h"

namespace swimscope::poller {

/// Detects repeated gossip messages. Stores digests of the last kMaxGossip messages; an older
/// message counts as new again. Counts at most kMaxGossipSenders senders per message.
class GossipDeduplicator {
public:
    /// Records the message and sets its `isFirst` and `senderCount` fields.
    void record(GossipReceived& gossip);
    std::size_t size() const { return m_known.size(); }

private:
    /// 128-bit message hash, wide enough to rule out accidental collisions.
    struct Digest {
        std::uint64_t a = 0;
        std::uint64_t b = 0;
        auto operator<=>(const Digest&) const = default;
    };
    static Digest computeDigest(const GossipReceived& gossip);

    std::map<Digest, std::vector<std::uint64_t>> m_known;
    std::deque<Digest> m_order;
};

}  // namespace swimscope::poller
