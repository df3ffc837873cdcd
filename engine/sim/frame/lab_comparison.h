#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/ids.h"

/// Immutable values that describe two runs being compared.
namespace swimscope::sim {

/// Counters of a run at one point in time. They are cumulative, so the rate between any two points
/// is exact.
struct CurvePoint {
    base::Instant at{};
    std::uint64_t falseDeaths = 0;
    /// Number of times that a running node was declared dead although no injected fault had
    /// affected it.
    std::uint64_t healthyNodeFalseDeaths = 0;
    std::uint64_t suspicions = 0;
    std::uint64_t refutations = 0;
    std::uint64_t datagrams = 0;
    std::uint64_t bytes = 0;
    /// Total running time of all nodes, in seconds.
    double nodeSeconds = 0;
    /// Minimum and maximum of the mean health score since the previous point.
    double healthLow = 0;
    double healthHigh = 0;

    bool operator==(const CurvePoint&) const = default;
};
using Curve = std::vector<CurvePoint>;

/// How the cluster detected that a node was killed.
struct KillDetection {
    HostId host = kNoHost;
    base::Instant killed{};
    /// Times from the kill until the first suspicion, until the first declaration of death, and
    /// until the most recent declaration of death.
    std::optional<base::Duration> suspected;
    std::optional<base::Duration> firstDead;
    std::optional<base::Duration> lastDead;
    /// Number of peers that marked the node dead, and number of peers that were running.
    std::uint32_t detectedBy = 0;
    std::uint32_t peerCount = 0;
    /// True once the node has restarted, which ends the tracking.
    bool restarted = false;

    bool operator==(const KillDetection&) const = default;
};

struct ComparisonSide {
    CurvePoint now;
    std::shared_ptr<const Curve> curve;
    std::vector<KillDetection> detections;
};
struct OptionDifference {
    std::string option;
    std::string baseline;
    std::string variant;

    bool operator==(const OptionDifference&) const = default;
};

/// Compares the current run with a variant that has the same script, seed and actions but different
/// options.
struct LabComparison {
    /// Increases with every change.
    std::uint64_t revision = 0;
    /// The option names and values that the user requested for the variant run.
    std::vector<std::pair<std::string, std::string>> options;
    /// The options whose values actually differ.
    std::vector<OptionDifference> differences;
    ComparisonSide baseline;
    ComparisonSide variant;
    std::size_t nodes = 0;
    /// Virtual time by which the variant lags behind the current run.
    base::Duration lag{};
    /// Number of the user's packet drops and delays that were not repeated in the variant run (the
    /// run with different options). Each refers to one specific packet, and the variant run sends
    /// different packets.
    std::size_t skippedPacketActions = 0;
    /// Errors from actions that could not be applied to the variant.
    std::vector<base::Phrase> problems;
};

}  // namespace swimscope::sim
