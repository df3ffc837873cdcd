#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/findings/node_conditions.h"
#include "engine/diagnosis/findings/peak_stage.h"
#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// A finding and the history that FindingTracker needs to continue it.
struct TrackedFinding {
    Finding finding;
    PeakStage peak = {};
    /// The causes of all leads so far.
    std::set<CauseCode> causes = {};
    /// The culprits of the last description without the limit of Finding::nodes, and its
    /// Match::involved.
    std::set<std::string> culprits = {};
    std::set<std::string> involved = {};
    /// The culprits of all descriptions so far, at most kMaxFindingNodes.
    std::set<std::string> allCulprits = {};
    /// Finding::startMargin for each kind of Detection, because the cause can change.
    base::Duration promptStartMargin{};
    base::Duration sampledStartMargin{};
    /// The symptoms of the last lead.
    Facts symptoms = {};
    /// The last update with a lead.
    base::Instant matchedAt{};
    /// The last time at which the fault was present, and the last one with any of its effects.
    base::Instant presentAt{};
    base::Instant troubleAt{};
    /// True if kSettleTime without any effect has followed `troubleAt`.
    bool hasSettled = false;
    /// The severity below which the finding does not fall yet, and the last update that justified
    /// it.
    Severity heldSeverity = Severity::Info;
    base::Instant heldSince{};
    base::Duration holdTime{};
    /// True if the finding has had no lead since observation was interrupted, and its end was not
    /// observed before.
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
    /// Passes the current description to `peak`.
    void updatePeak(base::Instant now);
    /// Raises the severity to a higher one that the finding had recently.
    void holdSeverity(base::Instant now);
    /// Begins another episode. Without this call, revise() continues the last one.
    void beginEpisode(base::Instant at);
    /// Returns the end of the latest episode that has one.
    std::optional<base::Instant> findLastEpisodeEnd() const;
    /// Ends the episode at `presentAt`, and takes the description from `peak`.
    void endEpisode();
    void beginRecovery(base::Phrase stage);
    /// Ends the finding at `troubleAt`. `observedSince` is the start of the current period of
    /// observation, which is the latest possible end of an unconfirmed finding.
    void resolve(base::Phrase stage, base::Instant observedSince);
    void addStage(base::Instant at, base::Phrase text);
    /// Advances `troubleAt` or sets `hasSettled` in an update without a lead.
    void trackEffects(base::Instant now, NodeCondition worst);
    /// Records a gap in observation.
    void interrupt();
    /// Updates Finding::progress at the end of an update.
    void saveProgress(base::Instant now);
    /// Restores the state that saveProgress() stored, which may come from a damaged history. The
    /// caller must validate Finding::episodes first.
    void restoreProgress(base::Instant observedUntil);
};

/// Returns true if the finding only reports symptoms of single nodes, so any cause can replace it.
bool isUnexplained(const Finding& finding);
/// Returns true if the finding is about an outage of the service.
bool isOutage(const Finding& finding);
/// Returns true if the finding is about the access of this host to the cluster.
bool isAccessFault(const Finding& finding);

}  // namespace swimscope::diagnosis
