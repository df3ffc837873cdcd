#pragma once

#include <cstddef>

#include "engine/poller/path/path_probe.h"

namespace swimscope::poller {

/// Runs one SendPaddedPings command. Each trial sends a padded ping and a smaller control ping, and
/// counts only if the control ping is acked. Bisection finds the limit. Further trials just above
/// and below the limit then confirm it, because random loss and rate limits have no sharp limit.
class PacketSizeSearch final : public PathProbe {
public:
    PacketSizeSearch(base::Instant now, PollerContext& context, const SendPaddedPings& command);

    bool handleAck(base::Instant now, std::uint32_t seqNo) override;
    std::optional<PollerEvent> advance(base::Instant now) override;
    base::Instant deadline() const override { return m_next; }

private:
    struct Trial {
        std::uint32_t paddedSeqNo = 0;
        std::uint32_t controlSeqNo = 0;
        bool isPaddedAcked = false;
        bool isControlAcked = false;
    };

    bool isConfirming() const;
    /// Returns the size of the padded ping in the next trial.
    std::size_t selectSize() const;
    /// Evaluates the finished trial. Returns true if the search is over.
    bool evaluateTrial();
    std::uint32_t sendPing(std::size_t packetSize);

    PollerContext& m_context;
    PaddedPingsCompleted m_result;
    base::Instant m_next;
    std::optional<Trial> m_trial;
    /// The largest acked and the smallest lost IP packet size in bytes, or 0 if there is none yet.
    std::size_t m_largestAcked = 0;
    std::size_t m_smallestLost = 0;
    /// Number of trials at the current size in which only the padded ping was lost.
    int m_losses = 0;
    /// Number of consecutive trials in which both pings were lost.
    int m_silentTrials = 0;
};

}  // namespace swimscope::poller
