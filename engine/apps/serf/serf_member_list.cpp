#include "engine/apps/serf/serf_member_list.h"

#include <algorithm>

namespace swimscope::apps {

std::vector<SerfListEntry> buildSerfMemberList(
    const SerfPushPull& state, const std::function<bool(std::string_view name)>& isLive) {
    std::vector<std::string_view> left(state.leftMembers.begin(), state.leftMembers.end());
    std::sort(left.begin(), left.end());
    std::vector<SerfListEntry> list;
    list.reserve(state.statusLTimes.size());
    for (const auto& [name, ltime] : state.statusLTimes) {
        const SerfStatus status = std::binary_search(left.begin(), left.end(), name)
                                      ? SerfStatus::Left
                                  : isLive(name) ? SerfStatus::Alive
                                                 : SerfStatus::Failed;
        list.push_back({name, status, ltime});
    }
    return list;
}

bool hasStaleLeaveIntent(const SerfPushPull& state, const SerfPushPull& memberState,
                         const std::string& member) {
    const auto& left = state.leftMembers;
    if (std::find(left.begin(), left.end(), member) != left.end()) {
        return false;
    }
    const auto agentTime = state.statusLTimes.find(member);
    const auto memberTime = memberState.statusLTimes.find(member);
    return agentTime != state.statusLTimes.end() && memberTime != memberState.statusLTimes.end() &&
           agentTime->second > memberTime->second;
}

}  // namespace swimscope::apps
