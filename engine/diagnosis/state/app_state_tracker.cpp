#include "engine/diagnosis/state/app_state_tracker.h"

#include <utility>

namespace swimscope::diagnosis {

apps::UserState AppStateTracker::handleView(const poller::MemberView& view) {
    // Hash rings are large and identical on all nodes, so decode them rarely.
    constexpr base::Duration kRingRefreshInterval = std::chrono::seconds(1);
    const bool knownRings = view.tcpOnly && m_ringsDecodedAt &&
                            view.receivedAt < *m_ringsDecodedAt + kRingRefreshInterval;
    apps::UserState state = knownRings ? apps::UserState() : apps::decodeUserState(view.userState);
    if (const auto* agent = std::get_if<apps::SerfPushPull>(&state)) {
        m_serf.handleView(view, *agent);
    } else if (std::holds_alternative<apps::RingState>(state)) {
        m_ringsDecodedAt = view.receivedAt;
        m_rings = RingMembership(view, state);
        m_undecodedRingParts = apps::undecodedParts(state, view.userState);
    }
    AppStateInfo facts;
    facts.undecoded =
        knownRings ? m_undecodedRingParts : apps::undecodedParts(state, view.userState);
    if (const auto* replica = std::get_if<apps::AlertmanagerState>(&state)) {
        facts.product = replica->product;
    }
    if (view.partial || (facts.undecoded.empty() && facts.product.empty())) {
        m_infos.erase(view.observer);
    } else {
        m_infos[view.observer] = std::move(facts);
    }
    return state;
}

void AppStateTracker::remove(const std::string& observer) {
    m_serf.remove(observer);
    m_infos.erase(observer);
}

}  // namespace swimscope::diagnosis
