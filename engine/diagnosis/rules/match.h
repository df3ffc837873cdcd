#pragma once

#include <algorithm>
#include <span>
#include <string>

#include "engine/diagnosis/evidence/fact.h"
#include "engine/diagnosis/finding.h"

namespace swimscope::diagnosis {

/// The result of one rule in one evaluation. FindingTracker turns matches into findings.
struct Match {
    /// The description of the condition. Its `id`, `state`, `stages` and end are not set, and its
    /// `nodes` are not limited.
    Finding finding;
    /// The kinds of the symptoms that the match explains.
    Facts symptoms = {};
    /// True if the symptom may still pass, such as a suspicion that the node can refute.
    bool isTentative = false;
};

inline std::span<const std::string> culpritsOf(const Finding& finding) {
    return std::span(finding.nodes).first(std::min(finding.culpritCount, finding.nodes.size()));
}

/// Returns true if the rule has a separate match for each node with the condition.
inline bool isAboutOneNode(const Match& match) {
    return match.finding.culpritCount == 1 && match.finding.subject == match.finding.nodes.front();
}

}  // namespace swimscope::diagnosis
