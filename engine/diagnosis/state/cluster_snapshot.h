#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/state/member_index.h"
#include "engine/diagnosis/state/member_traits.h"
#include "engine/diagnosis/state/poll_cadence.h"
#include "engine/diagnosis/state/reachability.h"
#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

class MemberTracker;

/// How the witnesses hold one member: their numbers, in order. The member's own word is apart.
struct ObserversByState {
    std::vector<std::size_t> alive;
    std::vector<std::size_t> suspect;
    std::vector<std::size_t> dead;
    std::vector<std::size_t> left;
    /// Whole answers that do not list it.
    std::vector<std::size_t> absent;
    /// The member answers us itself, and holds this about itself.
    const poller::ViewRow* selfRow = nullptr;

    std::size_t listed() const { return alive.size() + suspect.size() + dead.size() + left.size(); }
    std::size_t all() const { return listed() + absent.size(); }
    std::size_t liveCount() const { return alive.size() + suspect.size(); }
};

/// A moment in which causes are looked for: verdicts, present observers as witnesses, our contacts,
/// how long news travels. One class because each cause asks for all of these, about the same rows.
class ClusterSnapshot {
public:
    /// All borrowed but the rhythm.
    ClusterSnapshot(base::Instant now, const ViewMatrix& matrix, const MemberTracker& tracker,
                    const ReachabilityTracker& reachability, const PollCadence& cadence);

    base::Instant now() const { return m_now; }
    /// Nobody looks again by itself.
    bool isOneShot() const { return m_cadence.isOneShot(); }
    /// Everybody was asked at least once, so that who is silent here is no accident.
    bool hasCompletedRound() const { return m_cadence.hasCompletedRound(); }
    const ViewMatrix& matrix() const { return m_matrix; }
    const ReachabilityTracker& reachability() const { return m_reachability; }

    std::size_t memberCount() const { return m_members.size(); }
    /// As MemberTracker::notable(). Whoever is not among them has no contact with us, no accusers,
    /// no table of its own and no past, and is neither left nor a node of ours that we ask.
    const std::vector<std::size_t>& notable() const { return m_notable; }
    const MemberTraits& traits(std::size_t member) const { return m_traits[member]; }
    const MemberIndex& memberIndex() const { return m_memberIndex; }
    std::string_view memberName(std::size_t number) const { return m_members[number].name(); }
    const MemberStatus& status(std::size_t member) const { return m_members[member]; }
    Verdict verdict(std::size_t member) const { return traits(member).verdict(); }
    /// It has answered us in this round.
    bool isResponding(std::size_t member) const;
    /// How often others lost it of late and found it again, though it went on answering us.
    std::int64_t recoveryCount(std::size_t member) const;
    /// So often that it is no chance.
    bool isFlapping(std::size_t member) const;
    /// Somebody loses datagrams; doubts and refutations everywhere follow from that.
    bool hasAnyPacketLoss() const { return m_hasAnyPacketLoss; }

    /// It answers with another of our keys than most do: it may be unable to read the others.
    bool usesMinorityKey(std::string_view name) const;

    std::size_t responderCount() const { return m_responders.size(); }
    const std::string& responderName(std::size_t responder) const;
    const poller::MemberView& view(std::size_t responder) const;
    /// The witness of that name.
    std::optional<std::size_t> findResponder(std::string_view name) const;
    const poller::ViewRow* row(std::size_t member, std::size_t responder) const;
    /// Nothing when it does not list the member.
    std::optional<poller::ReportedState> reportedState(std::size_t member,
                                                       std::size_t responder) const {
        return columnReader(responder).state(member);
    }
    ViewMatrix::ColumnReader columnReader(std::size_t responder) const {
        return m_matrix.columnReader(m_responders[responder]);
    }
    base::Instant since(std::size_t member, std::size_t responder) const;
    ObserversByState observersByState(std::size_t member) const;
    std::vector<std::string> responderNames(const std::vector<std::size_t>& responderCount) const;

    /// Gossip needs no longer to reach everybody: memberlist's retransmissions (protocol.md 5.5) at
    /// the slowest gossip interval of its profiles.
    base::Duration gossipTime() const { return m_gossipTime; }
    /// What gossip missed is repaired by table exchanges in about this time.
    base::Duration repairTime() const { return m_repairTime; }
    /// Whoever is doubted hears of it and refutes within this.
    static constexpr base::Duration kRefuteTime = std::chrono::seconds(8);
    static base::Duration gossipTimeFor(std::size_t clusterSize);
    static base::Duration repairTimeFor(std::size_t clusterSize);

    /// The contradiction between a witness and the others about a member cannot be news on its way:
    /// both sides were asked again `patience` after the later of the two words was first seen.
    bool isPersistentConflict(std::size_t member, std::size_t responder,
                              const std::vector<std::size_t>& peers, base::Duration timeout) const;

    /// Something that differs now is judged when its observers are asked again after `due`. What
    /// takes longer than gossip is left to those who watch anyway.
    void requestRecheck(base::Instant due) const;
    /// The last of these moments; nothing when nothing waits.
    std::optional<base::Instant> recheckAt() const { return m_recheckAt; }

private:
    base::Instant m_now;
    const ViewMatrix& m_matrix;
    const MemberStatuses& m_members;
    const std::vector<std::size_t>& m_notable;
    const std::vector<MemberTraits>& m_traits;
    const MemberIndex& m_memberIndex;
    const ReachabilityTracker& m_reachability;
    PollCadence m_cadence;
    /// Columns of the table, in order.
    std::vector<std::size_t> m_responders;
    /// By witness: it may know more than it told.
    std::vector<char> m_partial;
    /// The number of the key with which most answer; nothing when all answer in the clear.
    std::optional<std::size_t> m_majorityKey;
    bool m_hasAnyPacketLoss = false;
    base::Duration m_gossipTime;
    base::Duration m_repairTime;
    /// Noted by those who judge and otherwise only read.
    mutable std::optional<base::Instant> m_recheckAt;
};

}  // namespace swimscope::diagnosis
