#include "engine/apps/serf/serf_member_list.h"

#include <gtest/gtest.h>

namespace swimscope::apps {
namespace {

SerfPushPull makeSerfState(std::map<std::string, std::uint64_t> times,
                           std::vector<std::string> left = {}) {
    SerfPushPull state;
    state.statusLTimes = std::move(times);
    state.leftMembers = std::move(left);
    return state;
}

std::function<bool(std::string_view)> livePredicate(std::vector<std::string> names) {
    return [names = std::move(names)](std::string_view name) {
        return std::find(names.begin(), names.end(), name) != names.end();
    };
}

// The states were captured from live agents n1 to n5 after n5 left and n4 was killed.

TEST(SerfMemberList, ListsReapedMembers) {
    const SerfPushPull state =
        makeSerfState({{"n1", 0}, {"n2", 1}, {"n3", 2}, {"n4", 3}, {"n5", 8}}, {"n5"});
    EXPECT_EQ(buildSerfMemberList(state, livePredicate({"n1", "n2", "n3"})),
              (std::vector<SerfListEntry>{{"n1", SerfStatus::Alive, 0},
                                          {"n2", SerfStatus::Alive, 1},
                                          {"n3", SerfStatus::Alive, 2},
                                          {"n4", SerfStatus::Failed, 3},
                                          {"n5", SerfStatus::Left, 8}}));
}

TEST(SerfMemberList, ForceLeftMemberIsLeft) {
    const SerfPushPull state = makeSerfState({{"n1", 0}, {"n4", 9}, {"n5", 8}}, {"n5", "n4"});
    const auto list = buildSerfMemberList(state, livePredicate({"n1"}));
    ASSERT_EQ(list.size(), 3u);
    EXPECT_EQ(list[1], (SerfListEntry{"n4", SerfStatus::Left, 9}));
}

}  // namespace
}  // namespace swimscope::apps
