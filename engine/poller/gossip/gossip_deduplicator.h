#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "engine/poller/event.h"

namespace swimscope::poller {

/// Tells the first hearing of a gossip message from the next ones. Remembers digests, the last
/// kMaxGossip of them, and of each at most kMaxGossipSenders who told it: beyond these a gossip
/// message counts as new again, and a teller as known.
class GossipDeduplicator {
public:
    /// Fills in `first` and `tellers`.
    void record(GossipReceived& gossip);
    std::size_t size() const { return m_known.size(); }

private:
    /// Of the message; wide enough that two do not meet by chance.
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
