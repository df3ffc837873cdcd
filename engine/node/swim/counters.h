#pragma once

#include <array>
#include <cstdint>

#include "engine/common/base/time.h"

namespace swimscope::swim {

/// Count and duration statistics of an operation, measured with the timestamps that are passed to
/// the node with each input.
struct DurationStats {
    std::uint64_t count = 0;
    base::Duration total{};
    base::Duration last{};
    base::Duration max{};

    void add(base::Duration elapsed) {
        ++count;
        total += elapsed;
        last = elapsed;
        if (elapsed > max) {
            max = elapsed;
        }
    }
    bool operator==(const DurationStats&) const = default;
};

/// Metrics of a node. Counters are cumulative since the start unless marked as gauges.
/// json.md lists the corresponding memberlist metric names.
struct Counters {
    std::uint64_t packetsIn = 0;
    std::uint64_t packetsOut = 0;
    std::uint64_t bytesIn = 0;
    std::uint64_t bytesOut = 0;
    std::uint64_t streamsIn = 0;
    std::uint64_t streamsOut = 0;
    std::uint64_t streamBytesIn = 0;
    std::uint64_t streamBytesOut = 0;
    /// Messages handled, indexed by type byte.
    std::array<std::uint64_t, 16> messages{};
    /// Alive, suspect and dead messages that were ignored as stale or duplicate.
    std::uint64_t duplicates = 0;
    /// Dropped packets or messages, indexed by wire::PacketFault.
    std::array<std::uint64_t, 16> packetFaults{};
    std::uint64_t streamFaults = 0;
    std::uint64_t rejected = 0;
    /// Pings for a different node name, typically for a node that previously used this address.
    std::uint64_t misdirectedPings = 0;
    std::uint64_t probes = 0;
    std::uint64_t probesFailed = 0;
    std::uint64_t refutations = 0;
    /// Updates that changed a member table row or confirmed a suspicion, regardless of how they
    /// were received.
    std::uint64_t aliveApplied = 0;
    std::uint64_t suspectApplied = 0;
    std::uint64_t deadApplied = 0;
    /// Probes with an extended deadline because the health score was above 0.
    std::uint64_t probesDegraded = 0;
    /// Suspicions that expired with fewer confirmations than expected.
    std::uint64_t timeoutsDegraded = 0;
    /// Inbound push/pulls rejected because too many were in progress.
    std::uint64_t pushPullsRefused = 0;
    /// Gossip rounds that sent at least one packet. They are not timed, because a round runs within
    /// one input, during which the node's clock does not advance.
    std::uint64_t gossipRounds = 0;
    /// A probe is timed from the ping until the ack or the deadline. A push/pull is timed from the
    /// start of the connection attempt until the end of the merge.
    DurationStats probeTimes;
    DurationStats pushPullTimes;
    /// Gauges: the broadcast queue length, the wire sizes in bytes of the last push/pull state sent
    /// and of the last one received, and the health score.
    std::uint64_t queued = 0;
    std::uint64_t sizeLocal = 0;
    std::uint64_t sizeRemote = 0;
    std::uint32_t health = 0;

    bool operator==(const Counters&) const = default;
};

}  // namespace swimscope::swim
