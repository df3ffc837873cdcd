#include "engine/monitor/recording/summary.h"

#include <gtest/gtest.h>

namespace swimscope::recording {

TEST(TimeRange, ContainsBothEnds) {
    using namespace std::chrono_literals;
    const TimeRange range{base::WallTime(10s), base::WallTime(20s)};
    EXPECT_TRUE(range.contains(base::WallTime(10s)));
    EXPECT_TRUE(range.contains(base::WallTime(20s)));
    EXPECT_FALSE(range.contains(base::WallTime(20001ms)));
}

}  // namespace swimscope::recording
