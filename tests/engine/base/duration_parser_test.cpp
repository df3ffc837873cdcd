#include "engine/base/duration_parser.h"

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
    EXPECT_EQ(parseDuration("5m"), 5min);
    EXPECT_EQ(parseDuration("2h"), 2h);
    EXPECT_EQ(parseDuration("0"), 0s);
    for (const char* wrong : {"", "s", "5", "-1s", "1 s", "1.2.3s", "9999999h", "abc", "1e3s"}) {
        EXPECT_FALSE(parseDuration(wrong)) << wrong;
    }
}

}  // namespace
}  // namespace swimscope::base
