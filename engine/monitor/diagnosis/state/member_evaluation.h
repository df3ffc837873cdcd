#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/monitor/diagnosis/state/app_state_tracker.h"
#include "engine/monitor/diagnosis/state/local_report.h"
#include "engine/monitor/diagnosis/state/reachability_tracker.h"
#include "engine/monitor/diagnosis/state/suspicion_tracker.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/diagnosis/status/view_matrix.h"

namespace swimscope::diagnosis {

/// Whether the responding nodes form one cluster, a partitioned cluster or several unrelated
/// clusters.
struct Topology {
    enum class Kind : std::uint8_t { Connected, Partitioned, SeparateClusters };
    Kind kind = Kind::Connected;
    /// The number of responding nodes in the second largest group of a partition.
    std::size_t secondGroupSize = 0;

    bool operator==(const Topology&) const = default;
};

/// The inputs of one evaluation that all members share.
struct EvaluationInputs {
    base::Instant now;
    /// Responses older than this are stale.
    base::Instant freshnessCutoff;
    const ViewMatrix& matrix;
    const ReachabilityTracker& reachability;
    const SuspicionTracker& suspicions;
    const AppStateTracker& apps;
    /// See ObservationStore::countRetainedMembers().
    const RetainedMembers::StatusCounts& retained;
    /// `isPolling` is true if polling is periodic. `hasCompletedRound` is true once every node has
    /// been polled. After that, a previously unknown node counts as newly joined.
    bool isPolling = false;
    bool hasCompletedRound = false;
    /// Name of the local node, or empty if not joined.
    const std::string& self;
    /// During a partition, a member outside the largest group is marked as disputed immediately,
    /// without waiting for gossip to spread.
    Topology topology{};
    /// True if the poll rounds are sampled and the first one has ended.
    bool isSampled = false;
    /// True in the first evaluation after SystemResumed. A verdict may have changed at any time
    /// during the gap, so its start time is an estimate.
    bool isAfterGap = false;
    /// True if the local node may be cut off, so its suspicions are no evidence about its peers.
    bool isLocalNodeDegraded = false;
    /// See ObservationStore::isAwaitingFirstContacts().
    bool isAwaitingFirstContacts = false;
    /// See LocalNodeLeft.
    bool hasLocalNodeLeft = false;
};

/// Internal per-member state that is not published.
struct TrackingState {
    /// The last evaluation with a known verdict. Set only while the verdict is unknown.
    base::Ref<NodeEvaluation> lastKnown;
    /// When the observers began to disagree about the member.
    std::optional<base::Instant> conflictSince;
    /// The time since which the member has been dead and in no member list, Serf list or ring.
    std::optional<base::Instant> unlistedSince;
    /// True if some observers reported the member dead or left, rather than just not listing
    /// it.
    bool reportedGone = false;
    bool acknowledged = false;
    /// True from the restoration of the member until the cluster provides any data about it.
    bool isOnlyRestored = false;
    /// True if the member was alive before a restart or a suspension of this host, until the
    /// cluster provides current data about it.
    bool wasAliveBeforeGap = false;
    bool isReapReported = false;
    /// True if the last process that responded under this name was the local node.
    bool wasLocalNode = false;
    /// True if reevaluating the member would give the same result, so it can be skipped.
    bool stable = false;
    /// The time since which the member has been monitored without interruption. The exact time
    /// of a verdict change is known only if the change happened after this time.
    std::optional<base::Instant> observedSince;
    /// When a member list or gossip last showed a leave. After a quick restart, the verdict never
    /// does.
    std::optional<base::Instant> leaveSeenAt;
    std::optional<base::Instant> metaChangedAt;
    /// True if the member refused a connection during the absence that ended in its leave.
    bool hasExitedBeforeLeave = false;
    std::optional<LocalReport> localReport;

    bool operator==(const TrackingState&) const = default;
};

/// Working data for the evaluation of one member.
struct RowUpdate {
    std::size_t row = 0;
    std::string_view name;
    const Reachability* reach = nullptr;
    /// The previous status, or null for a new member.
    const MemberStatus* before = nullptr;
    /// The last evaluation with a known verdict, if any.
    base::Ref<NodeEvaluation> lastKnown;
    /// True once the first poll round has found the existing members.
    bool hasBaseline = false;
    TrackingState tracking;
    wire::IdentityRef identity;
    NodeEvaluation evaluation;
};

/// Computes the member's `identity` and `evaluation`, and updates its `tracking` state.
void computeEvaluation(const EvaluationInputs& inputs, RowUpdate& update);

/// Why the row of a member is no longer needed.
enum class Expiry : std::uint8_t { None, Left, Reaped };
/// Returns whether the member has expired. Call it after computeEvaluation().
Expiry updateExpiry(const EvaluationInputs& inputs, RowUpdate& update);

}  // namespace swimscope::diagnosis
