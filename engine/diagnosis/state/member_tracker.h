#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/state/member_index.h"
#include "engine/diagnosis/state/member_traits.h"
#include "engine/diagnosis/state/reachability.h"
#include "engine/diagnosis/state/ring_membership.h"
#include "engine/diagnosis/state/serf_status_tracker.h"
#include "engine/diagnosis/state/suspicion_tracker.h"
#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

/// Information about a member that is derived from its application state.
struct AppStateInfo {
    /// "Alertmanager" or "Grafana". These products cannot be identified from node metadata.
    std::string product;
    std::vector<apps::UndecodedPart> undecoded;
};
/// Application state information by observer name. Observers without any are omitted.
using AppStateMap = std::map<std::string, AppStateInfo, std::less<>>;

/// Computes the verdict for every member and reports the changes. A member keeps its row until it
/// has left and no observer lists it. Kept as one class because each verdict depends on the history
/// of the same row.
class MemberTracker {
public:
    /// Whether the responding nodes form one cluster, a partitioned cluster or several unrelated
    /// clusters.
    enum class Topology : std::uint8_t { Connected, Partitioned, SeparateClusters };
    /// The inputs of one evaluation.
    struct Inputs {
        base::Instant now;
        /// Responses older than this are stale.
        base::Instant freshnessCutoff;
        const ViewMatrix& matrix;
        const ReachabilityTracker& reachability;
        const SuspicionTracker& suspicions;
        const SerfStatusTracker::StatusCounts& serf;
        bool serfKnown = false;
        const RingMembership& rings;
        const AppStateMap& states;
        /// `isPolling` is true if polling is periodic. `hasCompletedRound` is true once every node
        /// has been polled. After that, a previously unknown node counts as newly joined.
        bool isPolling = false;
        bool hasCompletedRound = false;
        /// Name of the local node, or empty if not joined.
        const std::string& self;
        /// During a partition, a member on which the observers disagree is marked as disputed
        /// immediately, without waiting for gossip to spread.
        Topology topology = Topology::Connected;
    };

    MemberTracker() = default;
    /// Creates a tracker from statuses that were evaluated elsewhere, one per matrix row. No member
    /// is then known to be healthy, so nontrivialRows() returns all rows.
    explicit MemberTracker(MemberStatuses evaluated);

    /// Updates the members and returns one status per matrix row, in row order.
    const MemberStatuses& evaluate(const Inputs& inputs);
    const MemberStatuses& members() const { return m_members; }
    /// Returns the sorted rows of the members that need closer examination. It omits a member if
    /// all observers report it alive and nothing else is known about it. In a large cluster whose
    /// nodes are not polled individually, very few rows remain.
    const std::vector<std::size_t>& nontrivialRows() const { return m_nontrivialRows; }
    /// Returns the traits of the members, indexed by row.
    const std::vector<MemberTraits>& traits() const { return m_traits; }
    const MemberIndex& memberIndex() const { return *m_memberIndex; }
    /// Returns the name of the only member at `address`, or an empty string if there is none or
    /// several.
    std::string findUniqueMemberByAddress(const base::Endpoint& address) const;
    /// Returns and clears the changes that evaluate() has detected.
    std::vector<Change> takeChanges();
    /// Returns and clears the names of the members whose rows can be removed.
    std::vector<std::string> takeExpiredMembers() { return std::exchange(m_expired, {}); }
    /// Discards the history of a member whose matrix row was removed.
    void remove(const std::string& member);

    /// See NodeAcknowledged. Returns false if the request is ignored.
    bool acknowledge(std::string_view member, bool acknowledged);
    /// Adds a member saved by an earlier run. Its `since` time may be earlier than the start of the
    /// program.
    void restore(MemberStatus status);

private:
    /// The cluster-wide inputs that affect every member's verdict. If one of them changes, all
    /// members are reevaluated.
    struct EvaluationSettings {
        std::string self;
        bool isPolling = false;
        bool hasCompletedRound = false;
        bool serfKnown = false;
        bool hasBaseline = false;

        bool operator==(const EvaluationSettings&) const = default;
    };
    /// Internal per-member state that is not published.
    struct TrackingState {
        /// The last evaluation with a known verdict. Set only while the verdict is unknown.
        base::Ref<NodeEvaluation> lastKnown;
        /// True if the status was discarded. If the row remains, the member is treated as new.
        bool removed = false;
        /// When the observers began to disagree about the member.
        std::optional<base::Instant> conflictSince;
        /// `wasFailedInSerf` is true if Serf has listed the member as failed. `serfReapedSince` is
        /// the time since which no agent has listed the member.
        bool wasFailedInSerf = false;
        std::optional<base::Instant> serfReapedSince;
        /// True if some observers reported the member dead or left, rather than just not listing
        /// it.
        bool reportedGone = false;
        bool acknowledged = false;
        /// True if reevaluating the member would give the same result, so it can be skipped. Set
        /// from isStable() at the last evaluation.
        bool stable = false;
        /// The time since which the member has been monitored without interruption. The exact time
        /// of a verdict change is known only if the change happened after this time.
        std::optional<base::Instant> observedSince;

        bool operator==(const TrackingState&) const = default;
    };
    /// The most recently evaluated member that is healthy and unchanged. Its result is copied to
    /// members with the same inputs, which avoids evaluating each of them. `before` is its tracking
    /// state before that evaluation, or null if the member is new.
    struct CachedResult {
        std::size_t row = 0;
        base::Ref<TrackingState> before;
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
        TrackingState tracking;
        wire::IdentityRef identity;
        NodeEvaluation evaluation;
    };

    /// Returns true if all observers still report the member alive and nothing else is known about
    /// it, so reevaluating it would give the same result. This holds for nearly all members of a
    /// large cluster.
    bool isStillTriviallyAlive(const Inputs& inputs, std::size_t row,
                               const MemberStatus& status) const;
    static bool updateSerfReapState(const Inputs& inputs, bool unlisted, RowUpdate& update);
    /// Returns the rows of the members about which something is known from a source other than the
    /// member lists. May contain duplicates.
    static std::vector<std::size_t> rowsWithOtherEvidence(const Inputs& inputs);
    void syncRows(const MemberNames& names);
    void insertRestoredMembers(const ViewMatrix& matrix);
    std::optional<std::size_t> findRow(std::string_view member) const;
    bool isNontrivialRow(std::size_t row) const;
    /// Updates m_nontrivialRows, the members that the diagnosis rules must examine. Only the
    /// `evaluated` rows are checked, because no other row can have changed.
    void updateNontrivialRows(const std::vector<std::size_t>& evaluated);
    void evaluateAll(const Inputs& inputs, bool sameMode);
    void evaluate(const Inputs& inputs, std::size_t row);
    /// Copies the evaluation of the `cached` member to `row`. Returns false if a full evaluation
    /// could give a different result.
    bool reuseEvaluation(const Inputs& inputs, std::size_t row, const CachedResult& cached);
    RowUpdate beginUpdate(const Inputs& inputs, std::size_t row) const;
    void computeEvaluation(const Inputs& inputs, RowUpdate& update);
    void checkExpiry(const Inputs& inputs, RowUpdate& update);
    base::Ref<NodeEvaluation> internEvaluation(NodeEvaluation evaluation);
    void setStatus(std::size_t row, MemberStatus status);
    bool isRecentJoin(const Inputs& inputs, const MemberStatus* before) const;
    /// Returns true if the member's current state may have begun before it could be observed.
    bool isStartTimeUnknown(base::Instant now, const RowUpdate& update) const;
    VerdictInputs collectVerdictInputs(const Inputs& inputs, RowUpdate& update) const;
    void updateIdentity(const poller::ViewRow* newest, RowUpdate& update);
    void countAgreeingObservers(const Inputs& inputs, const VerdictInputs& votes,
                                RowUpdate& update) const;
    static void updateAbsence(const Inputs& inputs, const RowUpdate& update,
                              MemberHistory& history);
    static void updateLinkFailureCutoff(RowUpdate& update);
    void updateDispute(const Inputs& inputs, const Tally& tally, const RowUpdate& update,
                       MemberHistory& history) const;
    void emitChanges(base::Instant at, const RowUpdate& update, const MemberStatus& now);
    void emitJoin(base::Instant at, const MemberStatus& now);
    void emitVerdictChange(Verdict before, const MemberStatus& now);
    void emitIdentityChange(base::Instant at, const wire::Identity& before,
                            const wire::Identity& now);
    void addChange(Change::Kind kind, Severity severity, base::Instant at, std::string_view node,
                   base::Phrase text);

    /// Sorted by name.
    MemberStatuses m_members;
    std::vector<base::Ref<TrackingState>> m_tracking;
    /// Restored members that do not have a matrix row yet.
    std::vector<MemberStatus> m_restored;
    /// Caches of recently created evaluations and tracking states. Members with equal state share
    /// one object.
    std::array<base::Ref<NodeEvaluation>, 64> m_evaluationCache;
    base::Ref<TrackingState> m_lastTracking;
    /// The rows that must be reevaluated even if the matrix is unchanged, and
    /// ViewMatrix::revision() at the last evaluation.
    std::vector<std::size_t> m_unstableRows;
    std::optional<std::uint64_t> m_matrixRevision;
    std::vector<std::size_t> m_nontrivialRows;
    std::vector<MemberTraits> m_traits;
    /// Derived from m_traits. Empty only during evaluate().
    std::optional<MemberIndex> m_memberIndex = MemberIndex(m_traits);
    MemberTraitsBuilder m_traitsBuilder;
    /// Caches the last decoded metadata and its role, because many members have the same metadata.
    wire::IdentityRef m_roleIdentity;
    base::Shared<apps::MemberRole> m_role;
    /// The name and column reader of each responding observer. Valid during evaluate().
    std::vector<std::pair<const std::string*, ViewMatrix::ColumnReader>> m_columnReaders;
    /// For each row, whether something is known about the member from a source other than the
    /// member lists (see rowsWithExtraData()). Valid during evaluate().
    std::vector<bool> m_hasExtraData;
    EvaluationSettings m_settings;
    std::vector<Change> m_changes;
    std::vector<std::string> m_expired;
    /// True once the first poll round has found the existing members. A member that appears later
    /// is reported as joined.
    bool m_hasBaseline = false;
};

}  // namespace swimscope::diagnosis
