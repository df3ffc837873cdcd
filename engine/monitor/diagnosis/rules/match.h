#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/evidence/fact.h"
#include "engine/monitor/diagnosis/status/finding.h"

namespace swimscope::diagnosis {

/// The result of one rule in one evaluation. FindingTracker turns matches into findings.
struct Match {
    /// The description of the condition. Its `id`, `state` and end are not set, and its
    /// `nodes` are not limited. Its `startMargin` is zero unless the rule knows better.
    Finding finding;
    /// The culprits, followed by the healthy nodes that show symptoms of the fault.
    std::vector<std::string> involved = {};
    /// The kinds of the symptoms that the match explains.
    Facts symptoms = {};
    /// True if the symptom may still pass, such as a suspicion that the node can refute. Such a
    /// match fires only after kMaxConvergenceTime.
    bool isTentative = false;
    /// Time for which the condition is part of routine operation, such as a graceful shutdown.
    /// Until then, the match is tentative, or only info if its start was not observed.
    base::Duration routineTime = {};
    /// The time of the latest bad sample, if the rule reads a window of past samples. Such a rule
    /// keeps matching for a while after the fault. Not set if the condition is present now.
    std::optional<base::Instant> lastSampleAt = {};
    /// True if the samples are separate events that the finding counts, such as restarts.
    bool countsEvents = false;
};

}  // namespace swimscope::diagnosis
