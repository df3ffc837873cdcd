#include "engine/sim/tracking/state_tally.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using swim::State;

TEST(StateTally, CountsEachObserverOnce) {
    StateTally tally;
    tally.setState(1, 3, State::Suspect);
    tally.setState(2, 3, State::Suspect);
    tally.setState(2, 3, State::Dead);
    EXPECT_EQ(tally.stateCounts(3)[1], 1u);
    EXPECT_EQ(tally.stateCounts(3)[2], 1u);
    EXPECT_EQ(tally.size(), 2u);
    tally.setState(1, 3, State::Alive);
    EXPECT_EQ(tally.stateCounts(3)[1], 0u);
    EXPECT_EQ(tally.reportedStates(2).at(3), State::Dead);
}

TEST(StateTally, ClearsObserver) {
    StateTally tally;
    tally.setState(1, 3, State::Dead);
    tally.setState(1, 2, State::Left);
    const auto changes = tally.revision();
    tally.clearObserver(1);
    tally.clearObserver(9);
    EXPECT_EQ(tally.size(), 0u);
    EXPECT_EQ(tally.stateCounts(3)[2], 0u);
    EXPECT_GT(tally.revision(), changes);
    EXPECT_TRUE(tally.reportedStates(77).empty());
    EXPECT_EQ(tally.stateCounts(77)[0], 0u);
}

}  // namespace
}  // namespace swimscope::sim
