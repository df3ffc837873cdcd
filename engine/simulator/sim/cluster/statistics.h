#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/node/swim/event.h"
#include "engine/simulator/sim/cluster/ground_truth.h"
#include "engine/simulator/sim/ids.h"

namespace swimscope::sim {

/// Statistics of a run, collected from node events.
class Statistics {
public:
    void handleEvent(const GroundTruth& truth, base::Instant now, const swim::Event& event);

    /// Returns the time from a host's termination until it was declared dead, once per observer.
    const std::vector<base::Duration>& detections() const { return m_detections; }
    /// Returns the given quantile (0 to 1) of the detection times, or nullopt if there are none.
    std::optional<base::Duration> detectionQuantile(double quantile) const;
    /// Returns how often a running host was declared dead, including slow, paused and isolated
    /// hosts.
    std::uint64_t falseDeaths() const { return m_falseDeaths; }
    /// Returns the number of false deaths of hosts that no host or link fault has affected.
    std::uint64_t healthyNodeFalseDeaths() const { return m_healthyNodeFalseDeaths; }
    std::uint64_t suspicions() const { return m_suspicions; }
    std::uint64_t refutations() const { return m_refutations; }

private:
    std::vector<base::Duration> m_detections;
    std::uint64_t m_falseDeaths = 0;
    std::uint64_t m_healthyNodeFalseDeaths = 0;
    std::uint64_t m_suspicions = 0;
    std::uint64_t m_refutations = 0;
};

/// Network traffic counters of a cluster.
struct Traffic {
    std::uint64_t datagrams = 0;
    std::uint64_t datagramBytes = 0;
    std::uint64_t datagramsLost = 0;
    std::uint64_t datagramsDuplicated = 0;
    std::uint64_t streams = 0;
    std::uint64_t streamMessages = 0;
    std::uint64_t streamBytes = 0;

    std::uint64_t messages() const { return datagrams + streamMessages; }
    std::uint64_t bytes() const { return datagramBytes + streamBytes; }
    Traffic operator-(const Traffic& other) const;
};

}  // namespace swimscope::sim
