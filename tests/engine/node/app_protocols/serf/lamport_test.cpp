#include "engine/node/app_protocols/serf/lamport.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

TEST(LamportClock, StartsAtOneAndIncrementsAfterStamp) {
    LamportClock clock;
    EXPECT_EQ(clock.now(), 1u);
    EXPECT_EQ(clock.fetchAndIncrement(), 1u);
    EXPECT_EQ(clock.now(), 2u);
}

TEST(LamportClock, AdvancesPastWitnessedTime) {
    LamportClock clock;
    clock.witness(10);
    EXPECT_EQ(clock.now(), 11u);
    clock.witness(5);
    EXPECT_EQ(clock.now(), 11u);
    clock.witness(11);
    EXPECT_EQ(clock.now(), 12u);
}

TEST(LamportClock, IgnoresMaximumTime) {
    LamportClock clock;
    clock.witness(UINT64_MAX);
    EXPECT_EQ(clock.now(), 1u);
}

}  // namespace
}  // namespace swimscope::app_protocols
