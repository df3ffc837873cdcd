#include "engine/session/live/clock_jump_detector.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

ClockReading makeReading(base::Duration steady, base::Duration sinceBoot, base::Duration wall) {
    return {base::Instant(steady), sinceBoot, std::chrono::system_clock::time_point(wall)};
}

TEST(ClockJumpDetector, IgnoresClocksInSync) {
    ClockJumpDetector clocks(makeReading(0s, 100s, 1000s));
    EXPECT_FALSE(clocks.detectSuspend(makeReading(2s, 102s, 1002s)));
    EXPECT_FALSE(clocks.detectWallClockJump(makeReading(2s, 102s, 1002s)));
}

TEST(ClockJumpDetector, DetectsSuspendOnceWithWallClockJump) {
    ClockJumpDetector clocks(makeReading(0s, 100s, 1000s));
    const ClockReading awake = makeReading(1s, 3701s, 4601s);
    EXPECT_TRUE(clocks.detectSuspend(awake));
    EXPECT_TRUE(clocks.detectWallClockJump(awake));
    EXPECT_FALSE(clocks.detectSuspend(awake));
    EXPECT_FALSE(clocks.detectWallClockJump(awake));
}

TEST(ClockJumpDetector, TreatsStoppedProcessAsSuspend) {
    ClockJumpDetector clocks(makeReading(0s, 100s, 1000s));
    EXPECT_TRUE(clocks.detectSuspend(makeReading(75s, 175s, 1075s)));
    EXPECT_FALSE(clocks.detectWallClockJump(makeReading(75s, 175s, 1075s)));
    EXPECT_FALSE(clocks.detectSuspend(makeReading(76s, 176s, 1076s)));
}

TEST(ClockJumpDetector, DetectsWallClockSetBack) {
    ClockJumpDetector clocks(makeReading(0s, 100s, 4000s));
    const ClockReading set = makeReading(1s, 101s, 401s);
    EXPECT_FALSE(clocks.detectSuspend(set));
    EXPECT_TRUE(clocks.detectWallClockJump(set));
}

TEST(ClockJumpDetector, ReadsMonotonicBootClock) {
    const ClockReading first = readClocks(base::Instant{});
    const ClockReading second = readClocks(base::Instant{});
    EXPECT_GE(second.sinceBoot, first.sinceBoot);
    EXPECT_GT(first.sinceBoot, base::Duration{});
}

}  // namespace
}  // namespace swimscope::session
