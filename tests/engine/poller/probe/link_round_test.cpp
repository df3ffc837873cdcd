#include "engine/poller/probe/link_round.h"

#include <set>

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

TEST(LinkRound, VisitsEachOrderedPairOnceAndEachHelperInTurn) {
    constexpr std::size_t kMembers = 7;
    LinkRound round(kMembers);
    std::set<std::pair<std::size_t, std::size_t>> seen;
    std::size_t expectedHelper = 0;
    while (const auto task = round.current()) {
        EXPECT_NE(task->from, task->to);
        EXPECT_EQ(task->from, expectedHelper++ % kMembers);
        EXPECT_TRUE(seen.insert({task->from, task->to}).second);
        round.advance();
    }
    EXPECT_EQ(seen.size(), kMembers * (kMembers - 1));
}

TEST(LinkRound, FewerThanTwoMembersYieldNoPairs) {
    EXPECT_FALSE(LinkRound(0).current());
    EXPECT_FALSE(LinkRound(1).current());
    EXPECT_EQ(LinkRound().pairCount(), 0u);
}

}  // namespace
}  // namespace swimscope::poller
