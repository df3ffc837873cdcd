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
#include "engine/diagnosis/state/serf_lists.h"
#include "engine/diagnosis/state/stale_self_entries.h"
#include "engine/diagnosis/state/suspicion_tracker.h"
#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

/// What the state that a member keeps for its application tells of that member.
struct AppStateInfo {
    /// "Alertmanager" or "Grafana", whose metadata says nothing.
    std::string product;
    std::vector<apps::UndecodedPart> undecoded;
};
/// By observer, where there are any.
using AppStateMap = std::map<std::string, AppStateInfo, std::less<>>;

/// What every member is and was: makes the verdicts of a moment, and tells what became of whom.
/// Whoever was ever seen has a row until it has left and is listed nowhere. It is
/// one class because each verdict rests on all that was known of the same row before.
class MemberTracker {
public:
    /// What parts the observers.
    enum class Topology : std::uint8_t { Connected, Partitioned, SeparateClusters };
    /// All of one moment.
    struct Inputs {
        base::Instant now;
        /// An answer of before this counts no longer.
        base::Instant freshnessCutoff;
        const ViewMatrix& matrix;
        const ReachabilityTracker& reachability;
        const SuspicionTracker& suspicions;
        const SerfLists::StatusCounts& serf;
        bool serfKnown = false;
        const RingMembership& rings;
        const AppStateMap& states;
        /// Somebody goes on asking, and has asked everybody once: from then on whoever is new has
        /// come.
        bool isPolling = false;
        bool hasCompletedRound = false;
        /// Our own node; "" when we have not joined.
        const std::string& self;
        const StaleSelfEntries& staleSelfEntries;
        /// Observers are in groups: what they deny of each other is settled.
        Topology topology = Topology::Connected;
    };

    MemberTracker() = default;
    /// Of members that somebody else has judged, one for each row of a table: all are notable.
    explicit MemberTracker(MemberStatuses evaluated);

    /// One status for each row of the table, in its order.
    const MemberStatuses& evaluate(const Inputs& inputs);
    const MemberStatuses& members() const { return m_members; }
    /// Rows, in order, of whom anything is known but their record and that all who can tell hold
    /// them alive: hardly anybody of a large cluster whose members were not asked themselves.
    const std::vector<std::size_t>& notable() const { return m_notable; }
    /// Of each row.
    const std::vector<MemberTraits>& traits() const { return m_traits; }
    const MemberIndex& memberIndex() const { return *m_memberIndex; }
    /// Who was there, when that was one member; "" otherwise.
    std::string findSoleMemberAt(const base::Endpoint& address) const;
    /// What happened in the last judge().
    std::vector<Change> takeChanges();
    /// Rows that nobody needs any more.
    std::vector<std::string> takeExpired() { return std::exchange(m_expired, {}); }
    /// Its row is gone.
    void remove(const std::string& member);

    /// See Analyzer::acknowledge().
    bool acknowledge(std::string_view member, bool acknowledged);
    /// One that was known at an earlier start; `since` may lie before the clock of this run began.
    void restore(MemberStatus status);

private:
    /// What the verdicts about calm members depend on beside the tables.
    struct Mode {
        std::string self;
        bool isPolling = false;
        bool hasCompletedRound = false;
        bool serfKnown = false;
        bool hasBaseline = false;

        bool operator==(const Mode&) const = default;
    };
    /// What is kept of a member beside its status, and is shown to nobody.
    struct TrackingState {
        /// While its verdict is unknown: the last assessment in which it was known.
        base::Ref<NodeEvaluation> lastKnown;
        /// Its status counts no more: if it keeps its row, it begins anew.
        bool removed = false;
        /// Since when its witnesses contradict each other.
        std::optional<base::Instant> contradictedSince;
        /// Serf's lists had it as failed; and since when none has it any more.
        bool failedForSerf = false;
        std::optional<base::Instant> serfReapedSince;
        /// Some of them held it dead or left, and do not merely miss it.
        bool reportedGone = false;
        bool acknowledged = false;
        /// Of the last look, in the last frame: as isStable().
        bool stable = false;
        /// Since when its verdict is known without a gap: a change is seen as it happens from then
        /// on.
        std::optional<base::Instant> observedSince;

        bool operator==(const TrackingState&) const = default;
    };
    /// A member that a look has just found calm, and its memory before: nothing if it is new.
    struct CachedResult {
        std::size_t row = 0;
        base::Ref<TrackingState> before;
    };
    /// One look at one member.
    struct RowUpdate {
        std::size_t row = 0;
        std::string_view name;
        const Reachability* reach = nullptr;
        /// Nothing when it is new.
        const MemberStatus* before = nullptr;
        /// The last one whose verdict was known, if any.
        base::Ref<NodeEvaluation> lastKnown;
        TrackingState tracking;
        wire::IdentityRef identity;
        NodeEvaluation evaluation;
    };

    /// All who can tell hold it alive, nothing else is known of it, and that was so before: then a
    /// look at it finds what it found before, however late it is. So are nearly all of a large
    /// cluster.
    bool isStable(const Inputs& inputs, std::size_t row, const MemberStatus& status) const;
    static bool isReapedBySerf(const Inputs& inputs, bool unlisted, RowUpdate& update);
    /// Rows of whom anything is known beside what the tables say; some of them twice.
    static std::vector<std::size_t> rowsWithExtraData(const Inputs& inputs);
    void syncRows(const MemberNames& names);
    void insertRestored(const ViewMatrix& matrix);
    std::optional<std::size_t> rowOf(std::string_view member) const;
    bool isNotable(std::size_t row) const;
    /// Only `judged` may have become or ceased to be notable.
    void updateNotable(const std::vector<std::size_t>& evaluated);
    void evaluateAll(const Inputs& inputs, bool sameMode);
    void evaluate(const Inputs& inputs, std::size_t row);
    /// Gives a member what a look found of another one; false when a look could find otherwise.
    bool reuseEvaluation(const Inputs& inputs, std::size_t row, const CachedResult& cached);
    RowUpdate beginUpdate(const Inputs& inputs, std::size_t row) const;
    void computeEvaluation(const Inputs& inputs, RowUpdate& update);
    void checkExpiry(const Inputs& inputs, RowUpdate& update);
    base::Ref<NodeEvaluation> intern(NodeEvaluation evaluation);
    void setStatus(std::size_t row, MemberStatus status);
    bool isRecentJoin(const Inputs& inputs, const MemberStatus* before) const;
    /// What is so now may have been so before anybody could see it.
    bool isOnsetUnknown(base::Instant now, const RowUpdate& update) const;
    StateVotes collectVotes(const Inputs& inputs, RowUpdate& update) const;
    void updateIdentity(const poller::ViewRow* newest, RowUpdate& update);
    void countAgreement(const Inputs& inputs, const StateVotes& votes, RowUpdate& update) const;
    static void updateAbsence(const Inputs& inputs, const RowUpdate& update,
                              MemberHistory& history);
    static void updateLinkValidity(RowUpdate& update);
    void updateDispute(const Inputs& inputs, const Tally& tally, const RowUpdate& update,
                       MemberHistory& history) const;
    void emitChanges(base::Instant at, const RowUpdate& update, const MemberStatus& now);
    void emitJoin(base::Instant at, const MemberStatus& now);
    void emitVerdictChange(Verdict before, const MemberStatus& now);
    void emitIdentityChange(base::Instant at, const wire::Identity& before,
                            const wire::Identity& now);
    void add(Change::Kind kind, Severity severity, base::Instant at, std::string_view node,
             base::Phrase text);

    /// In the order of names.
    MemberStatuses m_members;
    std::vector<base::Ref<TrackingState>> m_tracking;
    /// Until the table has rows for them.
    std::vector<MemberStatus> m_restored;
    /// What was made last, for the next member that has the same.
    std::array<base::Ref<NodeEvaluation>, 64> m_evaluationCache;
    base::Ref<TrackingState> m_lastTracking;
    /// Rows that were not calm at the last look, and what ViewMatrix::revision() was then.
    std::vector<std::size_t> m_unstableRows;
    std::optional<std::uint64_t> m_matrixRevision;
    std::vector<std::size_t> m_notable;
    std::vector<MemberTraits> m_traits;
    /// Of m_traits; nothing only during judge().
    std::optional<MemberIndex> m_memberIndex = MemberIndex(m_traits);
    TraitsReader m_reader;
    /// The metadata that was read last, and what it says: many members have the same.
    wire::IdentityRef m_roleIdentity;
    base::Shared<apps::MemberRole> m_role;
    /// Who is present, and what it says: during judge().
    std::vector<std::pair<const std::string*, ViewMatrix::ColumnReader>> m_columnReaders;
    /// By row, as rowsWithExtraData(): during judge().
    std::vector<bool> m_hasExtraData;
    Mode m_mode;
    std::vector<Change> m_changes;
    std::vector<std::string> m_expired;
    /// Everybody who was there at the beginning is known.
    bool m_hasBaseline = false;
};

}  // namespace swimscope::diagnosis
