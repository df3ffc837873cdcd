#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/phrase.h"
#include "engine/base/shared.h"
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

/// A link between two running nodes that fails persistently.
struct BrokenLink {
    std::string from;
    std::string to;
    /// True if packets from `to` still arrive at `from`.
    bool isOneWay = false;

    bool operator==(const BrokenLink&) const = default;
};

/// The life cycle of a finding. FindingTracker specifies the transitions.
enum class FindingState : std::uint8_t {
    Pending,     ///< The symptom may still pass. Such a finding never leaves this layer.
    Active,      ///< The cause is confirmed, or the symptom has lasted.
    Recovering,  ///< The cause is gone, but its effects remain.
    Resolved,    ///< The affected nodes respond, and the member lists agree.
};
/// Returns "pending", "active", "recovering" or "resolved".
const char* findingStateName(FindingState state);

/// One step in the course of a finding, such as an earlier hypothesis or the recovery.
struct FindingStage {
    /// Time since the start of the finding. Never negative.
    base::Duration offset{};
    base::Phrase text;

    bool operator==(const FindingStage&) const = default;
};

/// One period in which the fault of a finding was present.
struct FindingEpisode {
    /// Time since the start of the finding. Never negative.
    base::Duration offset{};
    /// Time until the recovery began. Never negative, and not set while the episode lasts.
    std::optional<base::Duration> duration = {};

    bool operator==(const FindingEpisode&) const = default;
};

/// A stage that can become the record of a finding; see PeakStage. The fields are those of Finding.
struct SavedStage {
    CauseCode cause = CauseCode::Suspected;
    Severity severity = Severity::Warning;
    std::vector<CauseCode> relatedCauses;
    std::string subject;
    base::Phrase text;
    std::vector<base::Phrase> evidence;
    base::Phrase advice;
    std::vector<std::string> nodes;
    /// Has no duration while the stage lasts.
    FindingEpisode period;

    bool operator==(const SavedStage&) const = default;
};

/// The parts of a TrackedFinding that a later run needs to continue the finding.
struct FindingProgress {
    /// Times since the start of the finding. A time is not set while it is that of the latest
    /// evaluation, so that a steady fault does not change its finding.
    std::optional<base::Duration> matchedAt;
    std::optional<base::Duration> presentAt;
    std::optional<base::Duration> troubleAt;
    bool hasSettled = false;
    bool isUnconfirmed = false;
    std::vector<CauseCode> causes;
    std::vector<std::string> allCulprits;
    std::optional<SavedStage> bestStage;
    std::optional<SavedStage> currentStage;

    bool operator==(const FindingProgress&) const = default;
};

/// A tag or subnet that a node shares with other nodes.
struct NodeTrait {
    /// For example, "zone=a" or "10.0.3.0/24".
    std::string name;
    /// Number of nodes in the cluster with this trait.
    std::size_t nodeCount = 0;

    bool operator==(const NodeTrait&) const = default;
};

/// The margin of a start that no observation precedes.
inline constexpr base::Duration kUnboundedMargin = base::Duration::max();

/// One fault from its first symptom to its recovery. `id` and `since` never change, and the other
/// fields are revised in place. A resolved finding describes the fault at its worst. The texts
/// never include elapsed times.
struct Finding {
    /// Eight hexadecimal digits, derived from the start time and the first node.
    std::string id;
    FindingState state = FindingState::Active;
    CauseCode cause = CauseCode::Suspected;
    Severity severity = Severity::Warning;
    /// The codes of the other conditions that the same fault produces, such as `server-lost` for a
    /// dead node. Their titles are part of `evidence`.
    std::vector<CauseCode> relatedCauses;
    /// Distinguishes the matches of one rule. It is not displayed.
    std::string subject;
    /// The title: the condition and its subject, in about 70 characters at most.
    base::Phrase text;
    /// Supporting evidence, at most kMaxEvidenceLines lines.
    std::vector<base::Phrase> evidence;
    /// The possible causes, the most likely first. Empty unless isSymptom(cause) is true.
    std::vector<Candidate> candidates;
    /// The number of episodes, including those that `episodes` omits.
    std::size_t occurrences = 1;
    /// The recommended action, starting with an imperative. Empty while the finding is recovering.
    /// A resolved finding has the advice that applied to its title.
    base::Phrase advice;
    /// True if the advice is to remove a node from the cluster. That requires proof that the node
    /// is gone.
    bool advisesRemoval = false;
    /// The nodes at fault (the culprits), at most kMaxFindingNodes. The nodes that only witness the
    /// fault are named in `evidence`. Empty if no node is at fault.
    std::vector<std::string> nodes;
    /// The latest possible start. The condition began within `startMargin` before it. The margin is
    /// zero if the start was observed, and kUnboundedMargin if the condition may predate
    /// monitoring.
    base::Instant since{};
    base::Duration startMargin{};
    /// The earliest possible end, set only if the finding is resolved. The condition ended within
    /// `endMargin` after it. The margin is zero if the end was observed.
    std::optional<base::Instant> until;
    base::Duration endMargin{};
    /// True if the user has acknowledged the finding, or every culprit as a dead node. The former
    /// ends with a new cause, a new culprit or a higher severity, but not with a relapse. Such a
    /// finding raises no notification, and the headline prefers other findings.
    bool isAcknowledged = false;
    /// Oldest first, at most kMaxFindingStages.
    std::vector<FindingStage> stages;
    /// The latest episodes, oldest first, at most kMaxFindingEpisodes. Empty in a recording of
    /// version 0.3.0.
    std::vector<FindingEpisode> episodes = {};
    /// When the finding became active. Zero in a recording of version 0.4.0.
    base::WallTime firedAt{};
    /// The traits of the only culprit at that time, for the heading of the incident.
    std::vector<NodeTrait> traits = {};
    /// The recorded name of the code if `cause` is CauseCode::Unknown. Otherwise empty.
    std::string unknownCode = {};
    /// Not displayed. Empty in a recording of version 0.3.0.
    base::Shared<FindingProgress> progress = {};
    /// The links that the finding names, at most kMaxFindingNodes. Empty in a recording of version
    /// 0.4.0.
    std::vector<BrokenLink> links = {};

    /// Returns the stable name of the code, also if this version lacks it.
    const char* code() const {
        return unknownCode.empty() ? causeName(cause) : unknownCode.c_str();
    }
    bool isStartObserved() const { return startMargin == base::Duration(); }
    bool isEndObserved() const { return endMargin == base::Duration(); }
    /// Returns true for an active finding of severity warning or critical.
    bool isAlarm() const { return state == FindingState::Active && severity != Severity::Info; }
    bool operator==(const Finding&) const = default;
};

/// Reports that a finding began, changed or ended. Consumers use these events instead of comparing
/// successive statuses.
struct FindingEvent {
    enum class Kind : std::uint8_t {
        /// The finding became active. After a relapse, its `id` is that of a finding that ended.
        Began,
        /// The finding was restored from the history. It began in an earlier run.
        Restored,
        /// Anything but the evidence has changed.
        Changed,
        Ended,
    };
    Kind kind = Kind::Began;
    base::Shared<Finding> finding;
    /// True if the title or severity has changed. Logs for people omit the other changes.
    bool isNotable = false;
    /// English lines for the diagnostic log: the facts about the first culprit, and the facts that
    /// exclude each other cause.
    std::vector<std::string> trace = {};

    bool operator==(const FindingEvent&) const = default;
};

}  // namespace swimscope::diagnosis
