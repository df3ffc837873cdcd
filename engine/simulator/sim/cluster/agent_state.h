#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/node/swim/command.h"
#include "engine/node/swim/event.h"

namespace swimscope::sim {

/// The state that a simulated Serf agent sends with every push/pull. It lists every member the
/// agent has ever known, including failed and left members that memberlist has already reaped. The
/// Serf-level state of two agents diverges only if a test scenario changes it on purpose.
class AgentState {
public:
    void addMember(const std::string& name, const base::Endpoint& address) {
        m_known[name] = address;
    }
    void handleEvent(const swim::Event& event);
    void markLeft(const std::string& name) { m_left.insert(name); }
    base::Bytes encode() const;
    /// Returns the response to a user message that asks for a member's last known address (see
    /// app_protocols::encodeAddressQuery), or nullopt for other messages and unknown members.
    std::optional<swim::SendToAddress> answerAddressQuery(base::BytesView message) const;

    /// Advances Serf's Lamport clock for user events, as if the agent had received `count` more
    /// events.
    void addUserEvents(std::uint64_t count) { m_events += count; }

private:
    std::map<std::string, base::Endpoint> m_known;
    std::set<std::string> m_left;
    std::uint64_t m_events = 0;
};

}  // namespace swimscope::sim
