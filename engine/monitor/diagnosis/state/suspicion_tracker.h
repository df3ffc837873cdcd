#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/state/cluster_snapshot.h"
#include "engine/monitor/diagnosis/state/prune_criteria.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/suspicion_record.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Formats a suspicion and its source as a line of evidence. `self` is the name of the local node,
/// or empty.
base::Phrase formatEvidence(const SuspicionRecord& suspicion, const std::string& self);

/// Tracks which nodes suspect which, based on sampled gossip and member lists. A suspicion stays
/// open until the target refutes it with a higher incarnation or most observers report the target
/// alive again. It also ends if the suspecter reports the target alive at the same incarnation,
/// which means that the suspecter has restarted.
class SuspicionTracker {
public:
    void handleGossip(base::Instant now, const poller::GossipReceived& gossip);
    /// Handles an alive message for `target` at `incarnation`. Returns true if the message ends an
    /// open suspicion.
    bool handleAlive(std::string_view target, std::uint32_t incarnation);
    /// Updates the suspicions from a member view. Call it after adding the view to `matrix`.
    void handleView(const ViewMatrix& matrix, const poller::MemberView& view);
    /// Withdraws all suspicions raised by `suspecter`. Used when the local node shuts down.
    void removeSuspecter(const ViewMatrix& matrix, std::string_view suspecter);
    /// Discards the suspicions before findFailureStart(). Call it after each evaluation.
    void discardOutlivedSuspicions(const ClusterSnapshot& snapshot);
    /// Ends and discards the suspicions of departed nodes.
    void prune(const PruneCriteria& criteria);

    /// Returns the names of all nodes with a current or past suspicion, sorted. The string views
    /// are valid until the next update.
    std::vector<std::string_view> trackedNodes() const;
    std::optional<FirstSuspicion> firstSuspicion(std::string_view node) const;
    /// Returns when gossip last carried a leave of `node`.
    std::optional<base::Instant> findLastLeave(std::string_view node) const;
    /// Returns the nodes that suspect `node` at its latest incarnation, earliest first. Omits the
    /// suspicions that arrived before `from`.
    std::vector<std::string> suspectedBy(std::string_view node,
                                         base::Instant from = base::Instant::min()) const;
    /// Returns the time before which reports about `node` do not belong to its `verdict`, or
    /// Instant::min(). A node that responded after a peer had declared it dead was only cut off
    /// from that peer. It could not refute, so its later failure has the same incarnation. `reach`
    /// can be null.
    base::Instant findFailureStart(std::string_view node, Verdict verdict,
                                   const Reachability* reach) const;
    /// Returns the open suspicions against `node`, sorted by SuspicionSource and then by arrival.
    /// Only gossip is used, because member lists do not name the suspecter.
    std::vector<SuspicionRecord> openSuspicions(std::string_view node) const;
    /// Returns the nodes whose openSuspicions() may have changed since the last call, without
    /// duplicates.
    std::vector<std::string> takeChangedNodes();

    /// Returns true if gossip suspects `target` and most member lists are too old to contradict it.
    bool isSuspectedInGossip(const ClusterSnapshot& snapshot, std::string_view target) const;
    /// Returns the nodes that started the suspicions that `target` has refuted.
    std::set<std::string> refutedSuspicionOrigins(std::string_view target) const;
    /// Recomputes mutuallySuspectedNodes() from the suspicions after `from`. Call it before each
    /// evaluation.
    void updateMutualSuspicions(const ClusterSnapshot& snapshot, base::Instant from);
    /// Returns the live nodes that were recently suspected as part of a cluster-wide pattern of
    /// false suspicions. The list is empty if there are too few suspicions, or if a single node is
    /// involved in most of them.
    const std::vector<std::string>& mutuallySuspectedNodes() const {
        return m_mutuallySuspectedNodes;
    }
    /// Returns the node that started the current suspicion of `member`. This is the first suspecter
    /// that was observed. If none was observed and only one observer reports the suspicion, that
    /// observer is returned. Otherwise the result is empty.
    std::string firstSuspecter(const ClusterSnapshot& snapshot, std::size_t member) const;

private:
    struct TargetState {
        std::vector<SuspicionRecord> suspicions;
        std::uint32_t incarnation = 0;
        std::optional<FirstSuspicion> first;
        /// Origins of the most recent refuted suspicions, at most kMaxRefutations.
        std::vector<FirstSuspicion> refuted;
        /// True if the node was already suspect or dead when first observed.
        bool isStartTimeUnknown = false;
        bool open = false;
        /// True if a member list has included the target.
        bool listed = false;
        /// When the target was first reported dead at `incarnation`.
        std::optional<base::Instant> deadAt;
        base::Instant lastGossipAt{};
        std::optional<base::Instant> leftAt;
    };

    TargetState* findOrAddTarget(std::string_view target);
    void beginSuspicion(std::string_view target, TargetState& entry, std::uint32_t incarnation);
    void endSuspicion(const std::string& target, TargetState& entry);
    /// Closes the suspicion and records that it was false.
    void closeAsRefuted(const std::string& target, TargetState& entry);
    /// Withdraws the suspicions that `suspecter` raised before `until`.
    void withdrawSuspicions(const ViewMatrix& matrix, const std::string& target, TargetState& entry,
                            std::string_view suspecter, base::Instant until);
    void closeIfAlive(const ViewMatrix& matrix, std::size_t member, const std::string& target,
                      TargetState& entry);

    std::map<std::string, TargetState, std::less<>> m_targets;
    std::vector<std::string> m_mutuallySuspectedNodes;
    /// Nodes whose open suspicions have changed.
    std::set<std::string, std::less<>> m_changed;
};

}  // namespace swimscope::diagnosis
