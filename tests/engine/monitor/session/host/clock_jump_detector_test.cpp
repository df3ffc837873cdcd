#include "engine/monitor/session/host/clock_jump_detector.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

ClockReading makeReading(base::Duration steady, base::Duration wall) {
    return {base::Instant(steady), base::WallTime(wall)};
}

TEST(ClockJumpDetector, IgnoresClocksInSync) {
    ClockJumpDetector clocks(makeReading(0s, 1000s));
    EXPECT_FALSE(clocks.detectSuspend(makeReading(2s, 1002s)));
    EXPECT_FALSE(clocks.detectWallClockJump(makeReading(2s, 1002s)));
}

TEST(ClockJumpDetector, DetectsSuspendOnce) {
    ClockJumpDetector clocks(makeReading(0s, 1000s));
    EXPECT_TRUE(clocks.detectSuspend(makeReading(75s, 1075s)));
    EXPECT_FALSE(clocks.detectWallClockJump(makeReading(75s, 1075s)));
    EXPECT_FALSE(clocks.detectSuspend(makeReading(76s, 1076s)));
}

TEST(ClockJumpDetector, DetectsWallClockSetBack) {
    ClockJumpDetector clocks(makeReading(0s, 4000s));
    const ClockReading set = makeReading(1s, 401s);
    EXPECT_FALSE(clocks.detectSuspend(set));
    EXPECT_TRUE(clocks.detectWallClockJump(set));
}

}  // namespace
}  // namespace swimscope::session
