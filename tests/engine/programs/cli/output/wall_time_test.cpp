#include "engine/programs/cli/output/wall_time.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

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
