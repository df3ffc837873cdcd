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

/// What Serf's agents have on their own lists, which remember for a day or more who failed or left,
/// while memberlist forgets both within a minute. Most agents say the same, so equal lists are kept
/// once.
class SerfLists {
public:
    /// Agents that call a member so.
    struct StatusCount {
        std::uint32_t failed = 0;
        std::uint32_t left = 0;
    };
    using StatusCounts = std::map<std::string, StatusCount, std::less<>>;

    /// `state` came with the view.
    void handleView(const poller::MemberView& view, const apps::SerfPushPull& state);
    void remove(std::string_view agent);
    /// Some agent has told its list.
    bool hasData() const { return !m_agents.empty(); }

    /// Everybody who has failed or left by the word of agents that are `present`.
    StatusCounts statusCounts(
        const std::function<bool(const std::string& agent)>& isResponding) const;

private:
    /// Names with what they are, those that live aside.
    using DepartedList = std::vector<std::pair<std::string, apps::SerfStatus>>;

    std::map<DepartedList, std::size_t> m_lists;
    std::map<std::string, const DepartedList*, std::less<>> m_agents;
};

}  // namespace swimscope::diagnosis
