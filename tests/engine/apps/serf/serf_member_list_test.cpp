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

TEST(SerfMemberList, DetectsStaleLeaveIntent) {
    const SerfPushPull agent = makeSerfState({{"n1", 0}, {"n2", 3}, {"n3", 2}});
    EXPECT_TRUE(hasStaleLeaveIntent(agent, makeSerfState({{"n1", 0}, {"n2", 1}, {"n3", 2}}), "n2"));
    // The member's own Lamport time (5) is newer than the agent's (3), so the member has refuted
    // the leave intent.
    EXPECT_FALSE(
        hasStaleLeaveIntent(agent, makeSerfState({{"n1", 0}, {"n2", 5}, {"n3", 2}}), "n2"));
    EXPECT_FALSE(hasStaleLeaveIntent(agent, makeSerfState({{"n1", 0}}), "n2"));
    EXPECT_FALSE(hasStaleLeaveIntent(agent, agent, "n9"));
}

TEST(SerfMemberList, LeftMemberHasNoStaleLeaveIntent) {
    const SerfPushPull agent = makeSerfState({{"n1", 0}, {"n2", 3}}, {"n2"});
    EXPECT_FALSE(hasStaleLeaveIntent(agent, makeSerfState({{"n2", 1}}), "n2"));
}

}  // namespace
}  // namespace swimscope::apps
