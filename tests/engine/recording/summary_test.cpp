#include "engine/recording/summary.h"

#include <gtest/gtest.h>

namespace swimscope::recording {

TEST(TimeRange, ContainsBothEnds) {
    using namespace std::chrono_literals;
    const TimeRange range{WallTime(10s), WallTime(20s)};
    EXPECT_TRUE(range.contains(WallTime(10s)));
    EXPECT_TRUE(range.contains(WallTime(20s)));
    EXPECT_FALSE(range.contains(WallTime(20001ms)));
}

}  // namespace swimscope::recording
