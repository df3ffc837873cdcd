#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "engine/base/bytes.h"
#include "engine/swim/event.h"

namespace swimscope::sim {

/// What a Serf agent tells of its own list with every push/pull: everybody whom it ever met, long
/// after memberlist has forgotten who failed or left. Agents differ only where they are told to.
class AgentState {
public:
    void addMember(const std::string& name) { m_known.insert(name); }
    void handleEvent(const swim::Event& event);
    void markLeft(const std::string& name);
    base::Bytes encoded() const;

    /// It has heard of so many user events more.
    void addUserEvents(std::uint64_t count) { m_events += count; }
    /// It holds an order that the member should leave, which is newer than what the member tells.
    void addLeaveIntent(const std::string& name) { m_leaveIntents.insert(name); }
    /// It missed the member's goodbye, and holds it failed.
    void dropLeave(const std::string& name) {
        m_left.erase(name);
        m_missedLeaves.insert(name);
    }

private:
    std::set<std::string> m_known;
    std::set<std::string> m_left;
    std::set<std::string> m_leaveIntents;
    std::set<std::string> m_missedLeaves;
    std::uint64_t m_events = 0;
};

}  // namespace swimscope::sim
