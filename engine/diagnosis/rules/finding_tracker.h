#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/finding_builder.h"

namespace swimscope::diagnosis {

class Archive;

/// Tracks findings across evaluations. It preserves their start times, sorts them and keeps the
/// resolved ones.
///
/// A finding that is no longer detected is held for its Rule::holdTime, unless a detected cause
/// supersedes it. A held cause suppresses the symptom findings of its culprits. A node's finding
/// returns to its previous cause only after kCauseReversalDelay, or if that cause is more severe. A
/// finding that returns within kRecurrenceWindow replaces its resolved entry and counts the
/// occurrence.
class FindingTracker {
public:
    /// Replaces the active findings. If two have the same cause and subject, the first wins. An
    /// existing finding keeps its `since`, and a new one without `since` starts at `now`.
    void update(base::Instant now, std::vector<Finding> findings);
    /// Returns the active findings, sorted by severity, then a lost quorum first, then explained
    /// before unexplained, then oldest first.
    const std::vector<Finding>& findings() const { return m_findings; }
    /// Returns the active findings that the last update did not detect.
    const std::vector<Finding>& heldFindings() const { return m_held; }
    /// Returns the resolved findings, most recent first.
    const std::vector<Finding>& resolvedFindings() const { return m_resolvedFindings; }
    /// Returns the time until which an active or resolved finding explains the suspicions of
    /// `node`, or Instant::min(). Recurring findings count, and causes that list the node but have
    /// another subject.
    base::Instant suspicionsExplainedUntil(base::Instant now, std::string_view node) const;
    /// Returns true if a critical finding with `cause` is active or was resolved after `since`.
    bool wasCriticalSince(CauseCode cause, base::Instant since) const;
    /// Returns a change for each finding that began or was resolved since the last call.
    std::vector<Change> takeChanges() { return std::exchange(m_changes, {}); }

private:
    friend void transfer(Archive&, FindingTracker&);

    using Key = std::pair<CauseCode, std::string>;

    struct History {
        base::Instant lastDetectedAt{};
        /// The cause that was stated for the same node until this finding began.
        std::optional<CauseCode> previousCause;
    };

    /// Returns true if `finding`, which is not among `detected`, stays active.
    bool shouldHold(base::Instant now, const Finding& finding,
                    const std::vector<Finding>& detected) const;
    /// Returns true if a held finding takes the place of the newly detected `finding`.
    bool isSuppressed(const Finding& finding) const;
    /// Sets the start time and the number of occurrences of a new finding, and records its change.
    void begin(base::Instant now, Finding& finding);
    void resolve(base::Instant at, Finding finding);

    std::vector<Finding> m_findings;
    std::vector<Finding> m_held;
    /// One entry for each active finding.
    std::map<Key, History> m_histories;
    std::vector<Finding> m_resolvedFindings;
    std::vector<Change> m_changes;
};

}  // namespace swimscope::diagnosis
