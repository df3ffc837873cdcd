#include "engine/monitor/session/live/join/join_crash_detector.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

namespace {

/// Factor by which the time between the join and the next poll grows.
constexpr int kCrashPollGrowth = 4;

}  // namespace

JoinCrashDetector::Peer* JoinCrashDetector::findPeer(const base::Endpoint& address) {
    const auto found = std::ranges::find_if(
        m_peers, [&address](const Peer& peer) { return peer.address.isSameAddress(address); });
    return found == m_peers.end() ? nullptr : &*found;
}

void JoinCrashDetector::expireWindow(base::Instant now) {
    if (m_startedAt && now > *m_startedAt + kJoinCrashWindow && !m_nextEvaluation) {
        endWindow();
    }
}

void JoinCrashDetector::handleView(base::Instant now, const poller::MemberView& view,
                                   const std::string& self) {
    const poller::ViewRow* sender = view.find(view.observer);
    if (view.observer == self || (sender && app_protocols::isSwimscope(*sender->identity))) {
        return;
    }
    expireWindow(now);
    if (!m_startedAt) {
        const poller::ViewRow* own = view.find(self);
        if (m_watchedPlan && own && own->state == wire::NodeState::Alive) {
            m_survivedPlan = std::exchange(m_watchedPlan, std::nullopt);
            m_failures = 0;
            m_hasSuspectedCrash = false;
        }
        // After a restart of the whole cluster, the first node lists none of the stopped ones.
        std::erase_if(m_peers, [&view](const Peer& peer) {
            const poller::ViewRow* row = view.find(peer.name);
            return !row || row->state != wire::NodeState::Alive;
        });
    }
    const std::string name = view.observer.empty() ? view.address.toString() : view.observer;
    if (Peer* known = findPeer(view.address)) {
        known->name = name;
        known->respondedAt = now;
    } else if (m_peers.size() < kMaxWatchedPeers) {
        m_peers.push_back({view.address, name, now});
    } else if (!m_startedAt) {
        *std::ranges::min_element(m_peers, {}, &Peer::respondedAt) = {view.address, name, now};
    }
}

void JoinCrashDetector::handleFailure(base::Instant now, const poller::FetchFailed& failure) {
    expireWindow(now);
    if (!m_startedAt) {
        std::erase_if(m_peers, [&failure](const Peer& peer) {
            return peer.address.isSameAddress(failure.address);
        });
        return;
    }
    Peer* peer = findPeer(failure.address);
    if (peer && !peer->isClosed && failure.error == poller::FetchError::Refused) {
        peer->isClosed = true;
        if (!m_nextEvaluation) {
            m_nextEvaluation = now + kCrashEvaluationDelay;
            m_nextPoll = now;
        }
    }
}

void JoinCrashDetector::watchJoin(base::Instant now, const base::Endpoint& contacted,
                                  ExposedValues values, bool isProgramKnown) {
    expireWindow(now);
    if (Peer* peer = findPeer(contacted)) {
        peer->isContacted = true;
        peer->respondedAt = now;
    }
    startWindow(now, std::move(values), isProgramKnown);
}

void JoinCrashDetector::watchEdit(base::Instant now, const swim::Node& node, ExposedValues values,
                                  bool isProgramKnown) {
    expireWindow(now);
    if (!m_startedAt) {
        // A healthy cluster is rarely polled, so the node's own list is the more recent evidence.
        m_peers.clear();
        for (const swim::Member& member : node.members()) {
            const bool runsProgram = member.name() != node.options().name &&
                                     !app_protocols::isSwimscope(*member.identity);
            if (runsProgram && member.state == swim::State::Alive &&
                m_peers.size() < kMaxWatchedPeers) {
                const base::Endpoint address = member.identity->address();
                m_peers.push_back({{address.ip.unmapped(), address.port},
                                   std::string(member.name()),
                                   now,
                                   /*isContacted=*/m_peers.size() < kMaxCrashPolls});
            }
        }
    }
    startWindow(now, std::move(values), isProgramKnown);
}

void JoinCrashDetector::startWindow(base::Instant now, ExposedValues values, bool isProgramKnown) {
    m_toleratedFailures = isProgramKnown || values == m_survivedPlan ? 1 : 0;
    m_hasToleratedFailure = false;
    m_watchedPlan = std::move(values);
    if (!m_startedAt) {
        std::erase_if(m_peers,
                      [now](const Peer& peer) { return now > peer.respondedAt + kWatchedPeerAge; });
    }
    m_startedAt = now;
    m_nextPoll = now + kFirstCrashPollDelay;
}

void JoinCrashDetector::cancel() {
    m_watchedPlan.reset();
    endWindow();
}

void JoinCrashDetector::endWindow() {
    std::erase_if(m_peers, [](const Peer& peer) { return peer.isClosed; });
    for (Peer& peer : m_peers) {
        peer.isContacted = false;
    }
    m_startedAt.reset();
    m_nextPoll.reset();
    m_nextEvaluation.reset();
}

std::optional<base::Instant> JoinCrashDetector::deadline() const {
    if (m_nextPoll && m_nextEvaluation) {
        return std::min(m_nextPoll, m_nextEvaluation);
    }
    return m_nextPoll ? m_nextPoll : m_nextEvaluation;
}

std::vector<base::Endpoint> JoinCrashDetector::takeDuePolls(base::Instant now) {
    if (!m_nextPoll || now < *m_nextPoll) {
        return {};
    }
    m_nextPoll = *m_startedAt + kCrashPollGrowth * (now - *m_startedAt);
    if (*m_nextPoll > *m_startedAt + kJoinCrashWindow) {
        m_nextPoll.reset();
    }
    std::vector<base::Endpoint> addresses;
    for (const Peer& peer : m_peers) {
        // After a closed port, all peers are polled, so that the result names each crashed one.
        const bool isSampled = peer.isContacted && addresses.size() < kMaxCrashPolls;
        if (!peer.isClosed && (isSampled || m_nextEvaluation)) {
            addresses.push_back(peer.address);
        }
    }
    return addresses;
}

std::vector<std::string> JoinCrashDetector::takeCrashedPeers(
    base::Instant now, const diagnosis::ClusterStatus& status) {
    if (!m_nextEvaluation || now < *m_nextEvaluation) {
        return {};
    }
    m_nextEvaluation.reset();
    std::vector<std::string> crashed;
    bool hasContactCrashed = false;
    bool hasContactSurvived = false;
    for (const Peer& peer : m_peers) {
        const diagnosis::MemberStatus* member = status.find(peer.name);
        if (member && member->verdict() == diagnosis::Verdict::Left) {
            continue;
        }
        if (peer.isClosed) {
            crashed.push_back(peer.name);
            if (peer.isContacted) {
                hasContactCrashed = true;
            }
        } else if (peer.isContacted) {
            hasContactSurvived = true;
        }
    }
    const bool haveContactsCrashed = hasContactCrashed && !hasContactSurvived;
    const bool haveManyCrashed = crashed.size() > 1 && 4 * crashed.size() >= m_peers.size();
    if (!haveContactsCrashed && !haveManyCrashed) {
        return {};
    }
    cancel();
    ++m_failures;
    if (m_failures <= m_toleratedFailures) {
        m_hasToleratedFailure = true;
        return {};
    }
    m_hasSuspectedCrash = true;
    std::ranges::sort(crashed);
    return crashed;
}

}  // namespace swimscope::session
