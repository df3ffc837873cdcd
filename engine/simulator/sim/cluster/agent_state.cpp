#include "engine/simulator/sim/cluster/agent_state.h"

#include "engine/node/app_protocols/serf/serf_address_lookup.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"

namespace swimscope::sim {

namespace {

/// A simulated member joins once and leaves at most once, so constant Lamport times are enough to
/// order the two events.
constexpr std::uint64_t kJoinLTime = 1;
constexpr std::uint64_t kLeaveLTime = 2;
constexpr std::uint64_t kCurrentLTime = 3;

}  // namespace

void AgentState::handleEvent(const swim::Event& event) {
    if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        const std::string name(joined->member.name());
        addMember(name, joined->member.identity->address());
        m_left.erase(name);
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        markLeft(std::string(left->member.name()));
    }
}

std::optional<swim::SendToAddress> AgentState::answerAddressQuery(base::BytesView message) const {
    const auto query = app_protocols::decodeAddressQuery(message);
    const auto ip = query ? base::IpAddress::fromBytes(query->addr) : std::nullopt;
    const auto member =
        ip ? m_known.find(std::string(base::asText(query->payload))) : m_known.end();
    if (member == m_known.end()) {
        return std::nullopt;
    }
    return swim::SendToAddress{
        {*ip, query->port},
        app_protocols::encodeAddressResponse(*query, member->first, member->second)};
}

base::Bytes AgentState::encode() const {
    app_protocols::SerfPushPull state;
    state.ltime = state.queryLTime = kCurrentLTime;
    state.eventLTime = kCurrentLTime + m_events;
    for (const auto& [name, address] : m_known) {
        state.statusLTimes[name] = m_left.contains(name) ? kLeaveLTime : kJoinLTime;
    }
    state.leftMembers.assign(m_left.begin(), m_left.end());
    return app_protocols::encode(state);
}

}  // namespace swimscope::sim
