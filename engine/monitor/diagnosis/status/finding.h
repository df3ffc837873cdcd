#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/shared.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cause_code.h"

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
    Pending,  ///< The time to fire has not passed. Such a finding never leaves this layer.
    Active,
    Resolved,
};
/// Returns "pending", "active" or "resolved".
const char* findingStateName(FindingState state);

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

/// One cause for one subject during one period. `id`, `cause`, `subject` and `since` never change.
/// A resolved finding has the worst description of its period, and never changes. The texts never
/// include elapsed times.
struct Finding {
    /// Eight hexadecimal digits, derived from the start time, the cause and the subject.
    std::string id;
    FindingState state = FindingState::Active;
    CauseCode cause = CauseCode::Suspected;
    Severity severity = Severity::Warning;
    /// Distinguishes the matches of one rule. It is not displayed.
    std::string subject;
    /// The title: the condition and its subject, in about 70 characters at most.
    base::Phrase text;
    /// Supporting evidence, at most kMaxEvidenceLines lines.
    std::vector<base::Phrase> evidence;
    /// The possible causes, the most likely first. Empty unless isSymptom(cause) is true.
    std::vector<Candidate> candidates;
    /// The action and the nodes, in at most two sentences. It no longer applies once the finding is
    /// resolved.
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
    /// `endMargin` after it. The margin is zero if the end was observed, and kUnboundedMargin if
    /// the condition is no longer checked.
    std::optional<base::Instant> until;
    base::Duration endMargin{};
    /// True if the user has acknowledged the finding, or every culprit as a dead node. The former
    /// ends with a new culprit or a higher severity. Such a
    /// finding raises no notification, and the headline prefers other findings.
    bool isAcknowledged = false;
    /// When the finding became active. Zero in a recording of version 0.4.0.
    base::WallTime firedAt{};
    /// The traits of the only culprit at that time, for the heading of the incident.
    std::vector<NodeTrait> traits = {};
    /// The recorded name of the code if `cause` is CauseCode::Unknown. Otherwise empty.
    std::string unknownCode = {};
    /// The links that the finding names, at most kMaxFindingNodes. Empty in a recording of version
    /// 0.4.0.
    std::vector<BrokenLink> links = {};
    /// For a resolved symptom, the ID of the finding that explained it while it was active.
    /// Otherwise empty, as in a recording of version 0.5.0.
    std::string explainedBy = {};
    /// True if the product's HTTP API has reported the condition, so that gossip cannot show its
    /// end.
    bool isReportedByApi = false;
    /// True if the evidence is from before a loss of the connection. Its first line then states
    /// that.
    bool isEvidenceOutdated = false;

    /// Returns the stable name of the code, also if this version lacks it.
    const char* code() const {
        return unknownCode.empty() ? causeName(cause) : unknownCode.c_str();
    }
    bool isStartObserved() const { return startMargin == base::Duration(); }
    bool isEndObserved() const { return endMargin == base::Duration(); }
    /// Returns true if the finding ended because its check did, so the condition may persist.
    bool isNoLongerChecked() const { return endMargin == kUnboundedMargin; }
    /// Returns true for an active finding of severity warning or critical.
    bool isAlarm() const { return state == FindingState::Active && severity != Severity::Info; }
    bool operator==(const Finding&) const = default;
};

/// Reports that a finding began, changed or ended. Consumers use these events instead of comparing
/// successive statuses.
struct FindingEvent {
    enum class Kind : std::uint8_t {
        /// The finding became active. Only a recording of version 0.4.0 can reuse an `id`.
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
