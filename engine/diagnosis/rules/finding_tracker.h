#pragma once

#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/finding_builder.h"

namespace swimscope::diagnosis {

/// Tracks findings across evaluations. It preserves their start times, sorts them and keeps the
/// resolved ones. A finding that recurs within 30 seconds is reopened. An intermittent finding,
/// such as packet loss, stays active until it has not been detected for 30 seconds. When problems
/// occur in quick succession, the last finding remains briefly with info severity. This keeps the
/// cluster from being reported as healthy between two problems.
class FindingTracker {
public:
    /// Replaces the active findings. If two have the same cause and subject, the first wins. An
    /// existing finding keeps its `since`, and a new one without `since` starts at `now`.
    void update(base::Instant now, std::vector<Finding> findings);
    /// Returns the active findings, sorted by severity, then explained before unexplained, then
    /// oldest first.
    const std::vector<Finding>& findings() const { return m_findings; }
    /// Returns the resolved findings, most recent first.
    const std::vector<Finding>& resolvedFindings() const { return m_resolvedFindings; }
    /// Returns a change for each finding that began or was resolved since the last call.
    std::vector<Change> takeChanges() { return std::exchange(m_changes, {}); }

private:
    using Key = std::pair<CauseCode, std::string>;

    struct DetectionState {
        /// When the finding was last detected.
        base::Instant lastSeen{};
        /// The original finding, saved during the cooldown. The cooldown is a short period after a
        /// problem is last detected, in which a copy with info severity is shown instead.
        std::optional<Finding> findingBeforeCooldown;
    };

    /// Returns true if a finding should stay active although this evaluation did not detect it.
    bool shouldStayActive(base::Instant now, const DetectionState& tracking,
                          const Finding& finding) const;
    /// Returns true if another active finding now blames the culprit or an affected node of
    /// `finding`.
    bool isSuperseded(const Finding& finding) const;
    void resolve(base::Instant at, Finding finding);
    /// Removes and returns the finding with `key` if it was resolved within kReopenWindow.
    std::optional<Finding> reopen(base::Instant now, const Key& key);

    std::vector<Finding> m_findings;
    std::map<Key, DetectionState> m_tracking;
    std::vector<Finding> m_resolvedFindings;
    std::vector<Change> m_changes;
};

/// Starts the finding for a node that responds over TCP but not UDP. Shared by several rules, so
/// they yield one finding.
FindingBuilder makeUdpBlockedFinding(std::string_view name);

}  // namespace swimscope::diagnosis
