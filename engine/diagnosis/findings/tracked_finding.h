#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/findings/node_conditions.h"
#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// A finding and the history that FindingTracker needs to continue it.
struct TrackedFinding {
    Finding finding;
    /// The description of the fault at its worst, which the resolved finding keeps.
    Finding peak = {};
    /// The culprits and all nodes of the last description, without the limit of Finding::nodes.
    std::set<std::string> culprits = {};
    std::set<std::string> nodes = {};
    /// The symptoms of the last lead.
    Facts symptoms = {};
    /// The last update with a lead, and the last one with a lead or with an unsettled node.
    base::Instant matchedAt{};
    base::Instant troubleAt{};
    /// The last update in which the impact was critical.
    std::optional<base::Instant> criticalAt = {};
    /// True if the finding has had no lead since observation was interrupted.
    bool isUnconfirmed = false;

    /// Takes the cause, severity, texts and nodes from `summary`.
    void describe(Match summary);
    /// Makes the finding active with the description in `summary`.
    void revise(base::Instant now, Match summary);
    void beginRecovery(base::Instant at, base::Phrase stage);
    /// Ends the finding at `troubleAt`.
    void resolve(base::Phrase stage);
    void addStage(base::Instant at, base::Phrase text);
};

/// Why a match belongs to a finding, from the weakest reason to the strongest.
enum class Relation : std::uint8_t {
    None,
    /// The match is a symptom of the culprits of a resolved finding. Its cause is not known yet.
    PossibleRelapse,
    /// The cause of a resolved finding has returned.
    Relapse,
    /// The same condition began on another node within kGroupingWindow.
    Simultaneous,
    /// The fault produces the match on nodes other than its culprits.
    SideEffect,
    /// The match and the finding concern the same nodes, and one explains the other.
    SameNodes,
    /// The finding's own rule has matched again.
    SameRule,
};

/// Relates a match to a finding that already has the matches in `assigned` in this update.
Relation relate(const Match& match, const TrackedFinding& tracked,
                const std::vector<const Match*>& assigned, const NodeConditions& conditions);

/// Returns true if the finding only reports symptoms of single nodes, so any cause can replace it.
bool isUnexplained(const Finding& finding);
/// Returns true if the finding is about the access of this host to the cluster.
bool isAccessFault(const Finding& finding);

}  // namespace swimscope::diagnosis
