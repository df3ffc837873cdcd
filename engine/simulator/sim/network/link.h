#pragma once

#include <cstdint>

#include "engine/common/base/random.h"
#include "engine/simulator/sim/network/latency.h"

namespace swimscope::sim {

/// Properties of one direction of a link between two hosts. Probabilities range from 0 to 1. All
/// properties apply to UDP. On TCP, loss only causes a delay, because lost segments are
/// retransmitted.
struct Link {
    Latency latency =
        Latency::uniform(std::chrono::microseconds(200), std::chrono::milliseconds(1));
    /// Probability that a packet is lost.
    double loss = 0;
    /// Probability that a UDP packet is delivered twice.
    double duplicate = 0;
    /// Probability that a UDP packet is delayed by up to `reorderBy`, so that later packets
    /// overtake it.
    double reorder = 0;
    base::Duration reorderBy = std::chrono::milliseconds(20);
    /// Size of the largest IP packet that passes, in bytes, or 0 for no limit. Larger packets are
    /// dropped without an ICMP error, so a TCP connection stalls at its first large write.
    std::uint64_t mtu = 0;
    /// Bandwidth in bytes per second, including headers, or 0 for no limit.
    std::uint64_t rateLimit = 0;

    bool operator==(const Link&) const = default;
};

/// Returns true with the given probability. Probabilities of 0 and 1 consume no random number, so
/// perfect links do not affect the random sequence.
bool occursWithProbability(double probability, base::Random& random);

/// The result of sending one UDP packet over a link.
struct PacketDelivery {
    bool lost = false;
    bool duplicated = false;
    base::Duration delay{};
    /// Delay of the duplicate.
    base::Duration secondDelay{};
};
PacketDelivery sampleDelivery(const Link& link, base::Random& random);

}  // namespace swimscope::sim
