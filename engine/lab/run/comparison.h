#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "engine/lab/run/run.h"

namespace swimscope::lab {

/// What one protocol achieved in a run. Each event counts once for every node that reports it.
struct ProtocolResult {
    sim::Protocol protocol = sim::Protocol::Swim;
    std::uint64_t suspicions = 0;
    /// How often a running node was declared dead, and how often no fault had affected that node.
    std::uint64_t falsePositives = 0;
    std::uint64_t healthyFalsePositives = 0;
    /// The median time from a crash until a node declared it. Empty if no node did.
    std::optional<base::Duration> detectionTime = {};
    /// UDP packets and TCP segments.
    std::uint64_t packets = 0;
};

/// Returns the actions of a run that can be repeated with `protocol`. Another protocol sends other
/// packets, so a dropped packet has no equivalent there.
std::vector<Action> selectActionsFor(const Run& run, sim::Protocol protocol);

/// Repeats a run with each protocol, up to its current time.
class Comparison {
public:
    /// Only the lesson of `run` must outlive the comparison.
    explicit Comparison(const Run& run);

    base::Instant end() const { return m_end; }
    /// Processes about `budget` events. Returns true once all runs have ended.
    bool advance(std::uint64_t budget);
    /// Returns the results so far, in the order of sim::kProtocols.
    std::vector<ProtocolResult> results() const;

private:
    base::Instant m_end;
    std::vector<std::unique_ptr<Run>> m_runs;
};

}  // namespace swimscope::lab
