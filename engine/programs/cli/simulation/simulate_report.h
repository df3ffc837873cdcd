#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::cli {

/// Parameters and results of a simulation, for printing.
struct SimulationResult {
    std::uint64_t seed = 0;
    std::uint64_t hash = 0;
    std::size_t nodes = 0;
    double virtualSeconds = 0;
    double cpuSeconds = 0;
    std::uint64_t peakBytes = 0;
    /// Time since which the cluster has been converged. Empty if it is not converged at the end.
    std::optional<base::Instant> convergedAt;
    std::uint64_t falseDeaths = 0;
    std::uint64_t falseDeathsOfHealthy = 0;
    std::optional<base::Duration> detectionMedian;
    std::optional<base::Duration> detection99;
    double messagesPerNode = 0;
    double bytesPerNode = 0;
    std::uint64_t events = 0;
    std::uint64_t steps = 0;
    std::vector<std::string> problems;
};

/// Collects the results from the cluster. The caller fills in CPU time, memory and problems.
SimulationResult collectResult(const sim::Cluster& cluster);

/// Formats the result as a human-readable table that ends with the hash of the run's event trace.
std::string resultText(const SimulationResult& result);
/// Formats the result as one JSON line. Durations with the suffix "Ms" are in milliseconds, and
/// missing values are null.
std::string resultJson(const SimulationResult& result);

/// Formats a hash as 16 hexadecimal digits.
std::string hashText(std::uint64_t hash);

}  // namespace swimscope::cli
