#include "engine/session/live/join/name_check.h"

#include "engine/app_protocols/member_role.h"
#include "engine/products/products.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

constexpr base::Duration kNameLookupInterval = std::chrono::seconds(1);

bool isSwimscopeRow(const poller::ViewRow* row) {
    return row != nullptr && app_protocols::isSwimscope(row->identity->meta());
}

}  // namespace

std::optional<std::uint64_t> NameCheck::checkView(base::Instant now,
                                                  const poller::MemberView& view) {
    const poller::ViewRow* row = view.find(m_name);
    const bool isDecided = m_state == State::Allowed || m_state == State::Taken;
    if (isDecided || view.observer == m_name || isSwimscopeRow(row)) {
        return std::nullopt;
    }
    const poller::DecodedStateRef state = products::all().detectState(view);
    const diagnosis::Product& product = products::all().findProduct(state);
    if (!product.traits().usesSerfProtocol()) {
        return std::nullopt;
    }
    // Another node is listed under the local node's name. Treat the name as taken in any state,
    // because a Serf agent that restarts and finds its name in use shuts its gossip down. Even an
    // alive entry may belong to a crashed agent, which stays listed as alive until a probe fails.
    if (row != nullptr) {
        m_state = State::Taken;
        m_owner = row->identity->address();
        return std::nullopt;
    }
    // A lookup asks a Serf agent for the tags of the former member with this name, to find out
    // whether it was a Swimscope node. Skip the lookup if Serf does not list the name, or if the
    // last lookup is too recent. Also skip it if the list came from a Swimscope node, because those
    // do not answer lookups.
    const std::optional<std::uint64_t> clock = product.findLookupClock(*state, m_name);
    if (!clock || isSwimscopeRow(view.find(view.observer)) || now < m_nextLookup) {
        return std::nullopt;
    }
    if (m_state == State::Unlisted) {
        m_lookupDeadline = now + kPreJoinPollTimeout;
    }
    m_state = State::Unverified;
    m_nextLookup = now + kNameLookupInterval;
    return clock;
}

void NameCheck::handleLookup(const app_protocols::SerfMemberAddress& member) {
    if (m_state == State::Unverified && member.name == m_name) {
        m_state = member.isSwimscope ? State::Allowed : State::Taken;
        m_owner = member.address;
    }
}

std::optional<base::Phrase> NameCheck::describeRisk(base::Instant now) const {
    if (m_state == State::Taken) {
        return base::phrase(
            "The name {0} belongs to the agent last seen at {1}. If that agent restarts, it will "
            "lose the name conflict and stop gossiping (CLI: --name or --reuse-name).",
            m_name, m_owner.toString());
    }
    if (m_state == State::Unverified && now >= m_lookupDeadline) {
        return base::phrase(
            "The cluster lists the name {0} as failed or left, and the UDP query for its owner "
            "timed out (CLI: --name or --reuse-name).",
            m_name);
    }
    return std::nullopt;
}

}  // namespace swimscope::session
