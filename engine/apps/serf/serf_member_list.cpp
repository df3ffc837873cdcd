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

}  // namespace swimscope::apps
