#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/monitor/diagnosis/state/member_change_log.h"
#include "engine/monitor/diagnosis/state/member_evaluation.h"
#include "engine/monitor/diagnosis/state/member_index.h"

namespace swimscope::diagnosis {

/// Keeps the status of every member up to date, one per matrix row. A member keeps its row until it
/// has left and no observer lists it.
///
/// The tracker skips members whose status cannot have changed, and members with equal state share
/// one evaluation. Without either, 50,000 members take many times longer to evaluate
/// (tests/bench/diagnosis_bench.cpp).
class MemberTracker {
public:
    MemberTracker() = default;
    /// Creates a tracker from statuses that were evaluated elsewhere, one per matrix row. No member
    /// is then known to be healthy, so nontrivialRows() returns all rows.
    explicit MemberTracker(MemberStatuses evaluated);

    /// Updates the members.
    void evaluate(const EvaluationInputs& inputs);
    /// Returns one status per matrix row, in row order.
    const MemberStatuses& members() const { return m_members; }
    /// Returns the sorted rows of the members that need closer examination. It omits a member if
    /// all observers report it alive and nothing else is known about it. In a large cluster whose
    /// nodes are not polled individually, very few rows remain.
    const std::vector<std::size_t>& nontrivialRows() const { return m_nontrivialRows; }
    const MemberIndex& memberIndex() const { return *m_memberIndex; }
    bool hasMember(std::string_view name) const { return findRow(name).has_value(); }
    /// Returns the name of the only member at `address`, or an empty string if there is none or
    /// several.
    std::string findUniqueMemberByAddress(const base::Endpoint& address) const;
    /// Returns and clears the changes that evaluate() has detected.
    std::vector<Change> takeChanges() { return m_changes.take(); }
    /// Returns and clears the names of the members whose rows can be removed.
    std::vector<std::string> takeExpiredMembers() { return std::exchange(m_expired, {}); }
    /// Discards the history of a member whose matrix row was removed.
    void remove(const std::string& member);

    /// See Acknowledged. Returns false if the request is ignored.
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
        bool retainsMembers = false;
        bool hasBaseline = false;
        const Product* product = nullptr;

        bool operator==(const EvaluationSettings&) const = default;
    };
    /// The most recently evaluated member that is healthy and unchanged. Its result is copied to
    /// members with the same inputs, which avoids evaluating each of them. `before` is its tracking
    /// state before that evaluation, or null if the member is new.
    struct CachedResult {
        std::size_t row = 0;
        base::Ref<TrackingState> before;
    };

    /// Returns true if all observers still report the member alive and nothing else is known about
    /// it, so reevaluating it would give the same result. This holds for nearly all members of a
    /// large cluster.
    bool isStillTriviallyAlive(const EvaluationInputs& inputs, std::size_t row,
                               const MemberStatus& status) const;
    /// Returns the rows of the members about which something is known from a source other than the
    /// member lists. May contain duplicates.
    static std::vector<std::size_t> rowsWithOtherEvidence(const EvaluationInputs& inputs);
    void syncRows(const MemberNames& names);
    void insertRestoredMembers(base::Instant now, const ViewMatrix& matrix);
    std::optional<std::size_t> findRow(std::string_view member) const;
    bool isNontrivialRow(std::size_t row) const;
    void evaluateAll(const EvaluationInputs& inputs, bool sameMode);
    /// Enforces kMaxUnlistedBytes.
    void expireUnlistedMembers(const EvaluationInputs& inputs);
    void evaluate(const EvaluationInputs& inputs, std::size_t row);
    /// Copies the evaluation of the `cached` member to `row`. Returns false if a full evaluation
    /// could give a different result.
    bool reuseEvaluation(const EvaluationInputs& inputs, std::size_t row,
                         const CachedResult& cached);
    RowUpdate beginUpdate(const EvaluationInputs& inputs, std::size_t row) const;
    base::Ref<NodeEvaluation> internEvaluation(NodeEvaluation evaluation);
    void setStatus(std::size_t row, MemberStatus status);

    /// Sorted by name.
    MemberStatuses m_members;
    /// Null for a member that is new or whose history was discarded.
    std::vector<base::Ref<TrackingState>> m_tracking;
    /// Restored members that do not have a matrix row yet.
    std::vector<MemberStatus> m_restored;
    /// Recently created evaluations, for internEvaluation().
    std::array<base::Ref<NodeEvaluation>, 64> m_evaluationCache;
    /// ViewMatrix::revision() at the last evaluation.
    std::optional<std::uint64_t> m_matrixRevision;
    std::vector<std::size_t> m_nontrivialRows;
    /// Empty only during evaluate().
    std::optional<MemberIndex> m_memberIndex = MemberIndex(m_members);
    /// For each row, whether rowsWithOtherEvidence() includes it. Valid during evaluate().
    std::vector<bool> m_hasOtherEvidence;
    EvaluationSettings m_settings;
    MemberChangeLog m_changes;
    std::vector<std::string> m_expired;
    /// True once the first poll round has found the existing members. A member that appears later
    /// is reported as joined.
    bool m_hasBaseline = false;
};

}  // namespace swimscope::diagnosis
