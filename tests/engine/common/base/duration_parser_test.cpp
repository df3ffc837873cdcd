#include "engine/common/base/duration_parser.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

using namespace std::chrono_literals;

TEST(DurationParser, ParsesDurations) {
    EXPECT_EQ(parseDuration("90s"), 90s);
    EXPECT_EQ(parseDuration("1.5s"), 1500ms);
    EXPECT_EQ(parseDuration("1.5m"), 90s);
    EXPECT_EQ(parseDuration("0.75h"), 45min);
    EXPECT_EQ(parseDuration("500ms"), 500ms);
    EXPECT_EQ(parseDuration("20us"), 20us);
    EXPECT_EQ(parseDuration("0.1ms"), 100us);
    EXPECT_EQ(parseDuration("1m30s"), 90s);
    EXPECT_EQ(parseDuration("5m"), 5min);
    EXPECT_EQ(parseDuration("2h"), 2h);
    EXPECT_EQ(parseDuration("1.5d"), 36h);
    EXPECT_EQ(parseDuration("60d", kLongestAge), 1440h);
    EXPECT_EQ(parseDuration("0"), 0s);
    for (const char* wrong : {"", "s", "5", "-1s", "1 s", "1.2.3s", "9999999h", "abc", "1e3s"}) {
        EXPECT_FALSE(parseDuration(wrong)) << wrong;
    }
}

TEST(DurationParser, HasTheSameRangeInEveryUnit) {
    for (const char* longest :
         {"1000h", "60000m", "3600000s", "3600000000ms", "3600000000000us", "3600000000000000ns"}) {
        EXPECT_EQ(parseDuration(longest), 1000h) << longest;
    }
    for (const char* wrong : {"1000.5h", "3600000000000001ns", "18446744073709551617ns"}) {
        EXPECT_FALSE(parseDuration(wrong)) << wrong;
    }
}

}  // namespace
}  // namespace swimscope::base
