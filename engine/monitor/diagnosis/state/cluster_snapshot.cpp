#include "engine/monitor/diagnosis/state/cluster_snapshot.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "engine/monitor/diagnosis/state/addresses.h"
#include "engine/monitor/diagnosis/state/member_tracker.h"

namespace swimscope::diagnosis {

namespace {

std::vector<std::size_t>& observersForState(wire::NodeState state, ObserversByState& byState) {
    switch (state) {
        case wire::NodeState::Suspect:
            return byState.suspect;
        case wire::NodeState::Dead:
            return byState.dead;
        case wire::NodeState::Left:
            return byState.left;
        case wire::NodeState::Alive:
        case wire::NodeState::Unknown:
            break;
    }
    return byState.alive;
}

}  // namespace

ClusterSnapshot::ClusterSnapshot(base::Instant now, const ViewMatrix& matrix,
                                 const MemberTracker& tracker,
                                 const ReachabilityTracker& reachability,
                                 const PollCadence& cadence)
    : m_now(now),
      m_matrix(matrix),
      m_members(tracker.members()),
      m_nontrivialRows(tracker.nontrivialRows()),
      m_memberIndex(tracker.memberIndex()),
      m_reachability(reachability),
      m_cadence(cadence),
      m_gossipPropagationTime(estimateGossipPropagationTime(m_members.size())) {
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        if (matrix.isResponding(i)) {
            m_responders.push_back(i);
            m_isPartial.push_back(matrix.view(i)->partial);
        }
    }
    m_hasAnyPacketLoss =
        std::any_of(reachability.all().begin(), reachability.all().end(), [](const auto& entry) {
            return entry.second.hasPacketLoss() && !entry.second.hasAmbiguousAddress();
        });
    std::map<std::optional<std::size_t>, std::size_t> keys;
    for (const std::size_t responder : m_responders) {
        const auto key = matrix.view(responder)->key();
        ++keys[key];
        if (keys[key] > keys[m_majorityKey]) {
            m_majorityKey = key;
        }
    }
}

bool ClusterSnapshot::usesMinorityKey(std::string_view name) const {
    const auto responder = findResponder(name);
    return responder && view(*responder).key() != m_majorityKey;
}

bool ClusterSnapshot::isAddressUsedByAnother(std::size_t member) const {
    if (!m_addressUsers) {
        // The index covers the listed addresses. Only a polled node can report another one.
        std::vector<std::size_t> candidates;
        std::ranges::set_union(m_memberIndex.addressCollisions, m_nontrivialRows,
                               std::back_inserter(candidates));
        m_addressUsers.emplace();
        for (const std::size_t user : candidates) {
            const base::Endpoint address = ownAddress(*this, user);
            const bool isLive = verdict(user) != Verdict::Dead && verdict(user) != Verdict::Left;
            if (isLive && m_addressUsers->count(address) < 2) {
                m_addressUsers->emplace(address, user);
            }
        }
    }
    const auto [first, last] = m_addressUsers->equal_range(ownAddress(*this, member));
    return std::any_of(first, last, [member](const auto& user) { return user.second != member; });
}

bool ClusterSnapshot::isResponding(std::size_t member) const {
    const MemberStatus& status = m_members[member];
    return status.verdict() == Verdict::Alive && !status.nodeVerdict().indirect;
}

const std::string& ClusterSnapshot::responderName(std::size_t responder) const {
    return m_matrix.observers()[m_responders[responder]].text();
}

const poller::MemberView& ClusterSnapshot::view(std::size_t responder) const {
    return *m_matrix.view(m_responders[responder]);
}

std::optional<std::size_t> ClusterSnapshot::findResponder(std::string_view name) const {
    const std::optional<std::size_t> column = m_matrix.findObserver(name);
    const auto at = std::lower_bound(m_responders.begin(), m_responders.end(), column.value_or(0));
    if (!column || at == m_responders.end() || *at != *column) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(at - m_responders.begin());
}

const poller::ViewRow* ClusterSnapshot::row(std::size_t member, std::size_t responder) const {
    return m_matrix.row(member, m_responders[responder]);
}

base::Instant ClusterSnapshot::reportStartTime(std::size_t member, std::size_t responder) const {
    return m_matrix.reportStartTime(member, m_responders[responder]);
}

ObserversByState ClusterSnapshot::observersByState(std::size_t member) const {
    ObserversByState observersByState;
    const std::size_t selfIndex = findResponder(memberName(member)).value_or(m_responders.size());
    for (std::size_t responder = 0; responder < m_responders.size(); ++responder) {
        const std::optional<wire::NodeState> reported = reportedState(member, responder);
        if (responder == selfIndex) {
            observersByState.selfRow = row(member, responder);
        } else if (reported) {
            observersForState(*reported, observersByState).push_back(responder);
        } else if (!m_isPartial[responder]) {
            observersByState.absent.push_back(responder);
        }
    }
    return observersByState;
}

std::vector<std::string> ClusterSnapshot::responderNames(
    const std::vector<std::size_t>& responders) const {
    std::vector<std::string> names;
    for (const std::size_t responder : responders) {
        names.push_back(responderName(responder));
    }
    return names;
}

}  // namespace swimscope::diagnosis
