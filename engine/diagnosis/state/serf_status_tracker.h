#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/apps/serf/serf_member_list.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// Stores the failed and left nodes in each Serf agent's member list. Serf keeps them for a day or
/// more, while memberlist reaps them within a minute. Identical lists are stored once.
class SerfStatusTracker {
public:
    /// Number of agents that list a member as failed and as left.
    struct StatusCount {
        std::uint32_t failed = 0;
        std::uint32_t left = 0;
    };
    using StatusCounts = std::map<std::string, StatusCount, std::less<>>;

    /// Stores an agent's list. `state` is the Serf state that arrived with `view`.
    void handleView(const poller::MemberView& view, const apps::SerfPushPull& state);
    void remove(std::string_view agent);
    /// Returns true if any agent's list has been received.
    bool hasData() const { return !m_agents.empty(); }

    /// Returns the counts for all failed or left nodes, using only the agents for which
    /// `isResponding` returns true.
    StatusCounts statusCounts(
        const std::function<bool(const std::string& agent)>& isResponding) const;

private:
    /// The names and statuses of the failed and left nodes.
    using DepartedMembers = std::vector<std::pair<std::string, apps::SerfStatus>>;

    std::map<DepartedMembers, std::size_t> m_lists;
    std::map<std::string, const DepartedMembers*, std::less<>> m_agents;
};

}  // namespace swimscope::diagnosis
