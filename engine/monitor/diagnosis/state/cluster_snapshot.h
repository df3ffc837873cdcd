#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/state/member_index.h"
#include "engine/monitor/diagnosis/state/poll_cadence.h"
#include "engine/monitor/diagnosis/state/propagation.h"
#include "engine/monitor/diagnosis/state/reachability_tracker.h"
#include "engine/monitor/diagnosis/status/view_matrix.h"

namespace swimscope::diagnosis {

class MemberTracker;

/// The recently polled nodes, grouped by the state that their member lists show for one member.
/// Each group is a sorted list of indexes into the snapshot's responders. The member's entry in its
/// own list is kept separately.
struct ObserversByState {
    std::vector<std::size_t> alive;
    std::vector<std::size_t> suspect;
    std::vector<std::size_t> dead;
    std::vector<std::size_t> left;
    /// Observers whose complete member list does not include the member.
    std::vector<std::size_t> absent;
    /// The member's entry in its own view, or null if the member is not responding.
    const poller::ViewRow* selfRow = nullptr;

    std::size_t listedCount() const {
        return alive.size() + suspect.size() + dead.size() + left.size();
    }
    std::size_t total() const { return listedCount() + absent.size(); }
    std::size_t liveCount() const { return alive.size() + suspect.size(); }
};

/// A read-only view of the cluster for one evaluation: verdicts, responding observers (responders),
/// reachability and propagation times.
class ClusterSnapshot {
public:
    /// Copies `cadence`. The other arguments must outlive the snapshot.
    ClusterSnapshot(base::Instant now, const ViewMatrix& matrix, const MemberTracker& tracker,
                    const ReachabilityTracker& reachability, const PollCadence& cadence);

    base::Instant now() const { return m_now; }
    /// Returns true if polling is not periodic.
    bool isOneShot() const { return m_cadence.isOneShot(); }
    /// Returns true if every node has been polled at least once, so a missing response is
    /// meaningful.
    bool hasCompletedRound() const { return m_cadence.hasCompletedRound(); }
    const ViewMatrix& matrix() const { return m_matrix; }
    const ReachabilityTracker& reachability() const { return m_reachability; }

    std::size_t memberCount() const { return m_members.size(); }
    /// Returns the rows of the members that the diagnosis rules need to examine. Every omitted
    /// member is reported alive by all observers, and nothing else is known about it: it has never
    /// been polled or suspected and has no history. In a large cluster, this skips most members.
    const std::vector<std::size_t>& nontrivialRows() const { return m_nontrivialRows; }
    const MemberIndex& memberIndex() const { return m_memberIndex; }
    std::string_view memberName(std::size_t number) const { return m_members[number].name(); }
    const MemberStatus& status(std::size_t member) const { return m_members[member]; }
    Verdict verdict(std::size_t member) const { return status(member).verdict(); }
    /// Returns true if the member has responded in the current round.
    bool isResponding(std::size_t member) const;
    /// Returns true if another member that is neither dead nor left has the same ownAddress(). The
    /// first call indexes the addresses, so that a call for every member takes O(n log n) in total.
    bool isAddressUsedByAnother(std::size_t member) const;
    /// Returns true if any node has packet loss, which can explain suspicions and refutations
    /// throughout the cluster.
    bool hasAnyPacketLoss() const { return m_hasAnyPacketLoss; }

    /// Returns true if the node differs from most nodes in its key or its use of plaintext, so it
    /// may be unable to decode their messages.
    bool usesMinorityKey(std::string_view name) const;

    std::size_t responderCount() const { return m_responders.size(); }
    /// Returns ObserverKey::text(), which is an address if the responder is unidentified.
    const std::string& responderName(std::size_t responder) const;
    const poller::MemberView& view(std::size_t responder) const;
    /// Returns the index of `name` among the responders, which are the nodes with a recently
    /// fetched member list. Returns nullopt if the node is not one of them.
    std::optional<std::size_t> findResponder(std::string_view name) const;
    const poller::ViewRow* row(std::size_t member, std::size_t responder) const;
    /// Returns the state that `responder` reports for `member`, or nullopt if it does not list the
    /// member.
    std::optional<wire::NodeState> reportedState(std::size_t member, std::size_t responder) const {
        return columnReader(responder).state(member);
    }
    ViewMatrix::ColumnReader columnReader(std::size_t responder) const {
        return m_matrix.columnReader(m_responders[responder]);
    }
    base::Instant reportStartTime(std::size_t member, std::size_t responder) const;
    ObserversByState observersByState(std::size_t member) const;
    std::vector<std::string> responderNames(const std::vector<std::size_t>& responders) const;

    /// Returns estimateGossipPropagationTime() for this cluster.
    base::Duration gossipPropagationTime() const { return m_gossipPropagationTime; }

private:
    base::Instant m_now;
    const ViewMatrix& m_matrix;
    const MemberStatuses& m_members;
    const std::vector<std::size_t>& m_nontrivialRows;
    const MemberIndex& m_memberIndex;
    const ReachabilityTracker& m_reachability;
    PollCadence m_cadence;
    /// The matrix column of each node whose member list was fetched recently (a responder), in
    /// ascending order.
    std::vector<std::size_t> m_responders;
    /// For each responder, whether its member list was received incompletely.
    std::vector<bool> m_isPartial;
    /// Index of the key that most responders use. Empty if most respond in plaintext.
    std::optional<std::size_t> m_majorityKey;
    bool m_hasAnyPacketLoss = false;
    base::Duration m_gossipPropagationTime;
    /// For each address, up to two of the members that use it.
    mutable std::optional<std::multimap<base::Endpoint, std::size_t>> m_addressUsers;
};

/// Returns the status of the member with this name, or null if there is none.
inline const MemberStatus* findStatus(const ClusterSnapshot& snapshot, std::string_view name) {
    const auto member = snapshot.matrix().findMember(name);
    return member ? &snapshot.status(*member) : nullptr;
}

/// Returns true if the node's verdict is alive, its last poll did not fail, and it is not a
/// Swimscope node.
inline bool isRunningPeer(const ClusterSnapshot& snapshot, std::string_view name) {
    const MemberStatus* status = findStatus(snapshot, name);
    const Reachability* reach = snapshot.reachability().find(name);
    if (reach && reach->isFetchFailing()) {
        return false;
    }
    return status && status->verdict() == Verdict::Alive && !status->isVisitor();
}

/// Returns true if the node is run by a Swimscope instance, and so only monitors the cluster.
inline bool isVisitor(const ClusterSnapshot& snapshot, std::string_view name) {
    const MemberStatus* status = findStatus(snapshot, name);
    return status && status->isVisitor();
}

}  // namespace swimscope::diagnosis
