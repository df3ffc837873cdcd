#include "engine/node/swim/probe/awareness.h"

#include <gtest/gtest.h>

namespace swimscope::swim {
namespace {

using namespace std::chrono_literals;

TEST(Awareness, ClampsScore) {
    Awareness awareness(8);
    EXPECT_FALSE(awareness.applyDelta(-1));
    EXPECT_EQ(awareness.score(), 0u);
    EXPECT_TRUE(awareness.applyDelta(3));
    EXPECT_EQ(awareness.score(), 3u);
    EXPECT_TRUE(awareness.applyDelta(100));
    EXPECT_EQ(awareness.score(), 7u);
    EXPECT_FALSE(awareness.applyDelta(1));
}

TEST(Awareness, ScalesIntervalByScore) {
    Awareness awareness(8);
    EXPECT_EQ(awareness.scaleTimeout(1s), 1s);
    awareness.applyDelta(3);
    EXPECT_EQ(awareness.scaleTimeout(1s), 4s);
}

}  // namespace
}  // namespace swimscope::swim
