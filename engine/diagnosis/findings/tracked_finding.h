#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// A finding and the history that FindingTracker needs to continue it.
struct TrackedFinding {
    Finding finding;
    /// The description of the fault at its worst, which the resolved finding keeps.
    Finding peak = {};
    /// The culprits of the last description without the limit of Finding::nodes, and its
    /// Match::involved.
    std::set<std::string> culprits = {};
    std::set<std::string> involved = {};
    /// Finding::startMargin for each kind of Detection, because the cause can change.
    base::Duration promptStartMargin{};
    base::Duration sampledStartMargin{};
    /// The symptoms of the last lead.
    Facts symptoms = {};
    /// The last update with a lead, and the last one with a lead or with an unsettled node.
    base::Instant matchedAt{};
    base::Instant troubleAt{};
    /// The last update in which the impact was critical.
    std::optional<base::Instant> criticalAt = {};
    /// True if the finding has had no lead since observation was interrupted.
    bool isUnconfirmed = false;
    /// The finding as the user has acknowledged it.
    std::optional<Finding> acknowledged = {};

    /// Updates Finding::isAcknowledged. `areCulpritsAcknowledged` is true if all culprits are dead
    /// and acknowledged, in which case the finding follows their acknowledgments.
    void updateAcknowledgment(bool areCulpritsAcknowledged);
    /// Takes the cause, severity, texts and nodes from `summary`.
    void describe(Match summary);
    /// Applies kMaxEvidenceLines or kMaxGroupEvidenceLines.
    void limitEvidence();
    /// Makes the finding active with the description in `summary`.
    void revise(base::Instant now, Match summary);
    void beginRecovery(base::Instant at, base::Phrase stage);
    /// Ends the finding at `troubleAt`. `observedSince` is the start of the current period of
    /// observation, which is the latest possible end of an unconfirmed finding.
    void resolve(base::Phrase stage, base::Instant observedSince);
    void addStage(base::Instant at, base::Phrase text);
};

/// Returns true if the finding only reports symptoms of single nodes, so any cause can replace it.
bool isUnexplained(const Finding& finding);
/// Returns true if the finding is about an outage of the service.
bool isOutage(const Finding& finding);
/// Returns true if the finding is about the access of this host to the cluster.
bool isAccessFault(const Finding& finding);

}  // namespace swimscope::diagnosis
