#include "engine/cli/output/wall_time.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

using std::chrono::milliseconds;

TEST(WallTime, IsIso8601InUtcWithMilliseconds) {
    EXPECT_EQ(isoTime(base::WallTime(milliseconds(0))), "1970-01-01T00:00:00.000Z");
    EXPECT_EQ(isoTime(base::WallTime(milliseconds(1767225599007))), "2025-12-31T23:59:59.007Z");
    EXPECT_EQ(isoTime(base::WallTime(milliseconds(-1))), "1969-12-31T23:59:59.999Z");
}

TEST(WallTime, TimeOfDayIncludesMilliseconds) {
    const std::string text = timeOfDay(base::WallTime(milliseconds(1234)));
    EXPECT_EQ(text.size(), 12u);
    EXPECT_TRUE(text.ends_with(":01.234")) << text;
}

TEST(WallClockMapper, ExtrapolatesUntilClockJumps) {
    using std::chrono::milliseconds;
    const base::Instant start{};
    const base::WallTime noon(std::chrono::hours(12));
    WallClockMapper wall;
    EXPECT_EQ(wall.removeJitter({start, noon}).toWallTime(start), noon);
    const base::Instant later = start + milliseconds(500);
    EXPECT_EQ(wall.removeJitter({later, noon + milliseconds(530)}).toWallTime(start), noon);
    EXPECT_EQ(wall.removeJitter({later, noon + std::chrono::hours(1)}).toWallTime(later),
              noon + std::chrono::hours(1));
}

}  // namespace
}  // namespace swimscope::cli
