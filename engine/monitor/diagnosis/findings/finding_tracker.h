#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/findings/description_selector.h"
#include "engine/monitor/diagnosis/findings/finding_context.h"
#include "engine/monitor/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// Records matches as findings, as Prometheus records the results of a rule as alerts. This is the
/// second of three steps, after filterMatches() and before groupIncidents().
///
/// A finding is one cause for one subject during one period:
///
///     Pending --(matches for Rule::fireTime)--> Active --(absent for Rule::clearTime)--> Resolved
///
///  1. A finding is never reopened, merged or given another cause. Its description follows its
///     match. When it resolves, it keeps the one that DescriptionSelector has selected. Old samples
///     neither start nor revise a finding, and its end is its last bad sample. A finding that
///     refines an earlier one begins with it; see isRefinement().
///  2. It does not clear while one of its nodes is down and no other finding names that node.
///     A symptom clears at once if other findings explain it, and records a cause that is as old.
///     Otherwise, it awaits a Retest. If that is turned off or has no result in
///     kMaxConvergenceTime, the finding ends as no longer checked.
///  3. Time without observation counts toward neither duration, and a start or end in such a gap is
///     a range. A restart is a gap. A condition that is present when monitoring begins has an
///     unknown age, and fires at once unless a known fault may explain it.
///
/// Invariants, which checkInvariants() tests: IDs are distinct, the limits in limits.h hold, and
/// exactly the resolved findings have an end, which does not precede their start.
///
/// The results depend only on the arguments of the calls. Not thread-safe.
class FindingTracker {
public:
    /// Applies the matches of one evaluation.
    void update(const FindingContext& context, std::vector<Match> matches);
    /// Adds a finding of an earlier run, which ended or was last observed at `observedUntil`.
    /// `finding` is untrusted. It is ignored if its ID is empty or known, or if it has no rule.
    /// Call interrupt() afterward.
    void restore(Finding finding, base::Instant observedUntil);
    /// Sets or clears the acknowledgment of an active finding as of the next update.
    void acknowledge(const Finding& finding, bool isAcknowledged);
    /// Records that nothing was observed from the last update until `now`.
    void interrupt(base::Instant now);

    /// See ClusterStatus::findings.
    std::vector<Finding> findings() const;
    /// See ClusterStatus::resolvedFindings.
    const std::vector<base::Shared<Finding>>& resolvedFindings() const { return m_resolved; }
    /// See ClusterStatus::pendingNodes.
    std::vector<std::string> pendingNodes(base::Instant now) const;
    /// Returns the events since the last call, oldest first.
    std::vector<FindingEvent> takeEvents() { return std::exchange(m_events, {}); }

    bool checkInvariants() const;

private:
    /// A cause and a subject.
    using Key = std::pair<CauseCode, std::string>;
    /// A pending or active finding.
    struct OpenFinding {
        Finding finding;
        DescriptionSelector descriptions = {};
        /// The description that the user has acknowledged.
        std::optional<Finding> acknowledged = {};
        /// True if the latest update had a match.
        bool isMatching = false;
        /// See Match::countsEvents.
        bool countsEvents = false;
        base::Instant firstMatchedAt{};
        /// The last time at which the condition was present.
        base::Instant presentAt{};
        /// The end of a gap that directly follows `presentAt`.
        std::optional<base::Instant> gapUntil = {};
        /// Observed time with a match, and observed time since the last match.
        base::Duration matchedFor{};
        base::Duration absentFor{};
    };

    /// How a finding without a match ends in an update.
    enum class Ending : std::uint8_t { None, Cleared, NoLongerChecked };

    /// The nodes of the active findings that match in an update and explain symptoms.
    struct ReportedNodes {
        std::set<std::string_view> culprits;
        /// See Match::involved.
        std::set<std::string_view> involved;
        /// The nodes that have such a finding of their own, even if it does not match.
        std::set<std::string> single;
        /// The same findings, with their matches.
        std::vector<std::pair<const Finding*, const Match*>> causes;

        /// Returns the cause that explains the most nodes of `symptom` since its start, or null.
        const Finding* findCause(const Finding& symptom) const;
    };

    /// Records a match. Returns true if the finding is now due to fire.
    bool recordMatch(const FindingContext& context, OpenFinding& open, const Match& match);
    /// Records the absence of a match.
    Ending recordAbsence(const FindingContext& context, OpenFinding& open,
                         const ReportedNodes& reported) const;
    /// Decides the end of an active finding whose time to clear has passed.
    static Ending awaitRetest(const FindingContext& context, OpenFinding& open);
    void fire(const FindingContext& context, OpenFinding& open);
    void resolve(OpenFinding& open, Ending ending);
    /// Replaces the description of an active finding.
    void revise(const FindingContext& context, OpenFinding& open, const Finding& description);
    void updateAcknowledgment(const FindingContext& context, OpenFinding& open);
    /// Returns true if an active cause names all of the nodes, or awaits confirmation after a gap.
    bool mayBelongToKnownFault(const Finding& finding) const;
    /// Returns true if the first symptom of the finding belongs to a fault that has ended. The
    /// events that a rule counts, such as crashes, can also have findings with other causes.
    bool startsInEarlierFault(const Finding& finding, bool countsEvents) const;
    /// Removes the resolved findings whose incidents cannot continue.
    void pruneResolved(base::Instant now);
    /// Returns the active and the resolved findings.
    std::vector<const Finding*> listFired() const;
    bool hasId(std::string_view id) const;

    std::map<Key, OpenFinding> m_open;
    /// In order of resolution.
    std::vector<base::Shared<Finding>> m_resolved;
    /// The time of the last update or interruption.
    base::Instant m_updatedAt{};
    Visibility m_visibility = Visibility::Partial;
    std::vector<FindingEvent> m_events;
};

}  // namespace swimscope::diagnosis
