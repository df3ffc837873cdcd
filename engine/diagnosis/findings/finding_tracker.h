#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/time.h"
#include "engine/diagnosis/findings/node_conditions.h"
#include "engine/diagnosis/findings/observation_periods.h"
#include "engine/diagnosis/findings/relation.h"
#include "engine/diagnosis/findings/tracked_finding.h"
#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// Turns the matches of successive evaluations into one finding per fault, and one per outage of
/// the service. It reads the properties that each Rule declares, and names no cause.
///
/// Terms. A *match* is the result of one rule in one evaluation. It states a *cause* or only a
/// *symptom*. The *culprits* of a match or finding are the nodes at fault. The *lead* of a finding
/// is the best of its current matches, and provides its title and advice. An *episode* is a period
/// in which the fault is present.
///
/// States.
///
///     Pending ---> Active <---> Recovering ---> Resolved
///                    ^                              |
///                    +---------- relapse -----------+
///
///  - Pending: a tentative match belongs to no finding. Nothing is reported, because most
///    suspicions are refuted. The match becomes a finding when it is no longer tentative, or after
///    kMaxConvergenceTime. The finding then starts at the first symptom.
///  - Active: the lead's rule matches, or its absence proves nothing yet. That is the case for
///    Rule::recoveryTime, and while an involved node does not respond.
///  - Recovering: the lead is gone, which ends the episode. PeakStage provides the description.
///    Remaining symptoms do not change it, unless they last for kMaxConvergenceTime.
///  - Resolved: the affected nodes have responded and the member lists have agreed for kSettleTime,
///    or the culprits are no longer members, or another finding reports their failure. The end is
///    the last symptom, also if a rule matched for longer (Match::lastEventAt). The same fault
///    reopens the finding within kIncidentGap.
///
/// Rules.
///  1. Each match belongs to at most one finding: the one with the strongest Relation to it, and
///     the newest of those. Causes are assigned before symptoms, so that a symptom finding
///     continues with its cause.
///  2. A cause replaces the lead at once if it has higher rule precedence, shows that the fault has
///     worsened, or was stated before. Any other cause waits until the lead has been absent for
///     kRevisionTime, because a fault that is ending briefly resembles smaller faults. An
///     entry in kTransitions overrides this rule.
///  3. Loss of observation is not a fault of the cluster. Without full Visibility, and while
///     Swimscope is suspended or not running, no finding recovers or ends. A finding that does not
///     match again afterward ended at some time in the gap. During an outage of this host, and
///     until the polls that failed in it have been repeated, only the matches about this host
///     count. A culprit that does not respond keeps its finding active without a time limit.
///  4. Severity follows impact. If more than a third of the nodes are down, the newest finding
///     about such nodes is critical, unless an outage already is. Only the newest is raised, so
///     that there is one new alert.
///     A finding stays critical for kMinCriticalTime, because each change restarts an alert. A
///     warning, and the estimated severity of a symptom, stay for kSettleTime.
///  5. While trouble is widespread, the matches about single nodes count as one match.
///  6. A start is exact only if the cluster had been observed for long enough to show the fault
///     (Rule::detection), or its culprits were seen to fail. Otherwise it lies in the last gap, or
///     before monitoring began. It never precedes the end of a similar finding about the same node.
///  7. A relapse begins another episode, whether the finding was recovering or resolved.
///  8. A match that appears during a recovery is an effect of that fault, and stays pending until
///     it persists; see isEffectOfRecovery().
///  9. After kSettleTime without effects, only a lead or a failed culprit moves the end. Other
///     trouble of the finding's nodes belongs to a later fault.
/// 10. A later run continues a finding from Finding::progress, so a restart is only a gap.
///
/// Invariants, which checkInvariants() tests:
///  - There are at most kMaxFindings findings, and their IDs are distinct and not empty.
///  - A finding has an end if and only if it is resolved, and does not end before it starts.
///  - A finding has 1 to kMaxFindingStages stages, in order of time.
///  - A finding has 1 to kMaxFindingEpisodes episodes, which lie between its start and end and do
///    not overlap. Only the last episode of an active finding has no end.
///
/// The results depend only on the arguments of the calls. Not thread-safe.
class FindingTracker {
public:
    /// How much of the cluster this host observes.
    enum class Visibility : std::uint8_t {
        /// This host is or may be cut off, so its evidence about the nodes is meaningless.
        None,
        /// The first poll round has not ended, or no node returns its member list. A match is
        /// valid, but the absence of one shows nothing.
        Partial,
        Full,
    };
    /// The circumstances of one update.
    struct Context {
        base::Instant now;
        /// `now` on the wall clock.
        base::WallTime wallTime;
        Visibility visibility;
        const NodeConditions& conditions;
        const ObservationPeriods& periods;
    };

    /// Applies the matches of one evaluation, which are in order of rule precedence.
    void update(const Context& context, std::vector<Match> matches);
    /// Adds a finding of an earlier run, which ended or was last observed at `observedUntil`.
    /// `finding` is untrusted. It is ignored if its ID is empty or known. A finding without a
    /// culprit is assumed to involve all `members`.
    void restore(Finding finding, base::Instant observedUntil,
                 const std::vector<std::string>& members);
    /// Sets or clears the acknowledgment of an active finding as of the next update. Returns that
    /// finding, or null if there is none.
    const Finding* acknowledge(std::string_view id, bool isAcknowledged);
    /// Records that observation was interrupted since the last update.
    void interrupt();

    /// See ClusterStatus::findings.
    std::vector<Finding> findings() const;
    /// See ClusterStatus::pendingNodes.
    std::vector<std::string> pendingNodes(base::Instant now) const;
    /// Returns the events since the last call, oldest first.
    std::vector<FindingEvent> takeEvents() { return std::exchange(m_events, {}); }

    bool checkInvariants() const;

private:
    /// A run of matches about one node that belong to no finding.
    struct PendingSymptom {
        base::Instant since{};
        base::Instant firstMatchedAt{};
        base::Instant matchedAt{};
        /// The title of the first match.
        base::Phrase text;
    };
    /// The matches of each entry of m_findings in the current update.
    using Assignment = std::vector<std::vector<const Match*>>;

    /// Returns false if the evidence about the nodes is distorted by an outage of this host.
    bool updateVisibility(const Context& context);
    Assignment assignMatches(const Context& context, std::vector<Match>& matches);
    /// Removes the matches that are effects of a recovery, and records them as pending.
    void deferRecoveryEffects(const Context& context, std::vector<Match>& matches);
    /// Returns the index of the finding to which `match` has at least the relation `weakest`.
    std::optional<std::size_t> findOwner(const Context& context, const Match& match,
                                         const Assignment& assignment, Relation weakest) const;
    /// Records the match as pending, and returns the earliest such record of its culprits.
    PendingSymptom addPending(base::Instant now, const Match& match);
    void markPending(base::Instant now, const Finding& finding);
    /// Returns the start of a new finding whose first symptom was at `since`.
    base::Instant findStart(const Context& context, const Match& match, base::Instant since) const;
    void addFinding(const Context& context, const Match& match, const PendingSymptom& first);
    bool canLead(const Context& context, const TrackedFinding& tracked, const Match& lead,
                 const std::vector<const Match*>& matches) const;
    /// Advances a finding that has no lead toward its end.
    void recover(const Context& context, TrackedFinding& tracked, bool hasSymptoms) const;
    /// Returns the worst condition among the finding's nodes that no other cause accounts for.
    NodeCondition findWorstCondition(const Context& context, const TrackedFinding& tracked) const;
    /// Returns true if a culprit does not respond, and no other finding reports its failure.
    bool awaitsCulprit(const Context& context, const TrackedFinding& tracked) const;
    /// Returns another current finding that accounts for the condition of `node`, or null.
    const TrackedFinding* findOtherAccount(const Context& context, const TrackedFinding& tracked,
                                           const std::string& node) const;
    /// Returns the finding that has taken over the symptoms of all culprits of `tracked`, or null.
    const TrackedFinding* findSuccessor(const Context& context,
                                        const TrackedFinding& tracked) const;
    /// Returns for how long the cluster has been observed since `time`.
    base::Duration observedTimeSince(base::Instant time, base::Instant now) const;
    void applyImpact(const Context& context);
    void emitEvent(const Context& context, const Finding& before, const TrackedFinding& tracked);

    /// In order of creation. Includes the resolved findings that can still be reopened.
    std::vector<TrackedFinding> m_findings;
    /// By node, at most kMaxTracked.
    std::map<std::string, PendingSymptom> m_pending;
    /// Start of the current period of observation.
    std::optional<base::Instant> m_observedSince;
    /// The latest period without visibility.
    std::optional<Outage> m_outage;
    /// The last update in which trouble was widespread.
    std::optional<base::Instant> m_widespreadAt;
    std::vector<FindingEvent> m_events;
};

}  // namespace swimscope::diagnosis
