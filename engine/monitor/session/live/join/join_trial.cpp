#include "engine/monitor/session/live/join/join_trial.h"

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

JoinTrial::JoinTrial(base::Instant now, LocalNode& node) : m_node(node), m_joinedAt(now) {
    m_node.filter().setWithholdsGossip(true);
}

JoinTrial::~JoinTrial() {
    m_node.filter().setWithholdsGossip(false);
}

void JoinTrial::handleJoin(base::Instant now) {
    m_joinedAt = now;
}

bool JoinTrial::isPassedBy(const poller::MemberView& view) const {
    const swim::Options& local = m_node.node().options();
    const poller::ViewRow* own = view.find(local.name);
    if (!own || view.requestedAt < m_joinedAt + kTrialTime) {
        return false;
    }
    if (own->identity->address().isSameAddress(local.advertise)) {
        return wire::isLiveState(own->state);
    }
    // The peer rejects the node until it has reaped a dead entry at another address. Only the
    // periodic push/pulls can complete such a join.
    return own->state == wire::NodeState::Dead;
}

}  // namespace swimscope::session
