#include "engine/common/base/format.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

using namespace std::chrono_literals;

TEST(Format, WritesUtcTimes) {
    const WallTime time = fromUnixMilliseconds(1'767'225'599'007) + 999us;
    EXPECT_EQ(formatTime(time, TimeStyle::Iso), "2025-12-31T23:59:59.007Z");
    EXPECT_EQ(formatTime(time, TimeStyle::Utc), "2025-12-31 23:59:59 UTC");
    EXPECT_EQ(formatTime(WallTime(-1ns), TimeStyle::Iso), "1969-12-31T23:59:59.999Z");
    EXPECT_EQ(formatTime(WallTime::min(), TimeStyle::Iso), "1677-09-21T00:12:43.145Z");
    EXPECT_EQ(formatTime(WallTime::max(), TimeStyle::Iso), "2262-04-11T23:47:16.854Z");
}

TEST(Format, WritesLocalTimes) {
    const WallTime noon = std::chrono::sys_days(std::chrono::January / 31 / 2026) + 12h + 1234ms;
    const WallTime local = noon - utcOffsetAt(noon);
    EXPECT_EQ(formatTime(local, TimeStyle::DateAndTime), "2026-01-31 12:00:01");
    EXPECT_EQ(formatTime(local, TimeStyle::Millisecond), "12:00:01.234");
}

TEST(Format, RoundsDurations) {
    EXPECT_EQ(formatDuration(400us).english(), "0.4 ms");
    EXPECT_EQ(formatDuration(85ms).english(), "85 ms");
    EXPECT_EQ(formatDuration(1500ms).english(), "1.5 s");
    EXPECT_EQ(formatDuration(1s).english(), "1 s");
    EXPECT_EQ(formatDuration(90s).english(), "90 s");
    EXPECT_EQ(formatDuration(3min).english(), "3 min");
    EXPECT_EQ(formatDuration(-3min).english(), "0 ms");
}

TEST(Format, WritesDurationsInOtherStyles) {
    EXPECT_EQ(formatDuration(1250ms, DurationStyle::Milliseconds).english(), "1250.0 ms");
    EXPECT_EQ(formatDuration(90s, DurationStyle::Seconds, 3).english(), "90.000 s");
    EXPECT_EQ(formatDuration(59'999ms, DurationStyle::TwoUnits).english(), "59.9 s");
    EXPECT_EQ(formatDuration(668s, DurationStyle::TwoUnits).english(), "11 min 08 s");
    EXPECT_EQ(formatDuration(292h + 38min, DurationStyle::TwoUnits).english(), "12 d 04:38");
    EXPECT_EQ(formatDuration(112min, DurationStyle::OneUnit).english(), "1 h");
}

TEST(Format, WritesSizes) {
    EXPECT_EQ(formatSize(37).english(), "37 B");
    EXPECT_EQ(formatSize(1400).english(), "1.4 kB");
    EXPECT_EQ(formatSize(3'000'000).english(), "3.0 MB");
    EXPECT_EQ(formatSize(1400, SizeStyle::Exact).english(), "1400 bytes");
}

}  // namespace
}  // namespace swimscope::base
