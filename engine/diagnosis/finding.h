#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/diagnosis/cause_code.h"

namespace swimscope::diagnosis {

enum class Severity : std::uint8_t { Info, Warning, Critical };
/// Returns "info", "warning" or "critical".
const char* severityName(Severity severity);

/// A possible cause of a symptom that the evidence neither confirms nor excludes.
struct Candidate {
    CauseCode cause = CauseCode::Dead;
    /// The check that would decide, as a noun phrase.
    base::Phrase check;

    bool operator==(const Candidate&) const = default;
};

/// A diagnosed problem or notable condition with a single cause. Its texts never include elapsed
/// times, so the finding does not change while the condition lasts.
struct Finding {
    CauseCode cause = CauseCode::Suspected;
    Severity severity = Severity::Warning;
    /// Identifies what the finding is about. Together with `cause`, it forms the finding's stable
    /// key.
    std::string subject;
    /// The title: the condition and its subject, in about 70 characters at most.
    base::Phrase text;
    /// Supporting evidence, at most kMaxEvidenceLines lines.
    std::vector<base::Phrase> evidence;
    /// The possible causes, in order of rule precedence. Empty unless isSymptom(cause) is true.
    std::vector<Candidate> candidates;
    /// Number of times that the condition has occurred, at least 1.
    std::size_t occurrences = 1;
    /// The recommended action, starting with an imperative.
    base::Phrase advice;
    /// True if the advice is to remove a node from the cluster. That requires proof that the node
    /// is gone.
    bool advisesRemoval = false;
    /// The nodes at fault (the culprits), followed by the affected nodes. FindingTracker truncates
    /// the list to kMaxFindingNodes.
    std::vector<std::string> nodes;
    /// Number of leading entries in `nodes` that are culprits.
    std::size_t culpritCount = 0;
    /// When the condition began. If `isStartTimeEstimated` is set, this is when the condition was
    /// first observed, and it may have begun earlier.
    base::Instant since{};
    bool isStartTimeEstimated = false;
    /// When the finding was resolved. Empty while it is active.
    std::optional<base::Instant> until;
    /// Set if the finding ended because a finding with this cause took its place, so the condition
    /// has not necessarily cleared.
    std::optional<CauseCode> supersededBy;

    bool operator==(const Finding&) const = default;
};

}  // namespace swimscope::diagnosis
