#include "engine/session/live/seed_retry.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

TEST(SeedRetry, DoublesDelayUpToFourSeconds) {
    SeedRetry retry({"a"});
    for (const int seconds : {1, 2, 4, 4}) {
        EXPECT_EQ(retry.nextDelay(), std::chrono::seconds(seconds));
    }
}

TEST(SeedRetry, RetriesUntilSeedResponds) {
    EXPECT_FALSE(SeedRetry({}).shouldRetry());
    SeedRetry retry({"a"});
    EXPECT_TRUE(retry.shouldRetry());
    retry.markAnswered();
    EXPECT_FALSE(retry.shouldRetry());
}

}  // namespace
}  // namespace swimscope::session
