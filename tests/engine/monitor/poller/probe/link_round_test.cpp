#include "engine/monitor/poller/probe/link_round.h"

#include <set>

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

TEST(LinkRound, VisitsEachOrderedPairOnceAndEachHelperInTurn) {
    constexpr std::size_t kMembers = 7;
    std::set<std::pair<std::size_t, std::size_t>> seen;
    for (std::size_t position = 0; position < countLinks(kMembers); ++position) {
        const auto [from, to] = selectLink(kMembers, position);
        EXPECT_NE(from, to);
        EXPECT_EQ(from, position % kMembers);
        EXPECT_TRUE(seen.insert({from, to}).second);
    }
    EXPECT_EQ(seen.size(), kMembers * (kMembers - 1));
}

TEST(LinkRound, FewerThanTwoMembersYieldNoPairs) {
    EXPECT_EQ(countLinks(0), 0u);
    EXPECT_EQ(countLinks(1), 0u);
}

}  // namespace
}  // namespace swimscope::poller
