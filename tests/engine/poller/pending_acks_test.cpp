#include "engine/poller/pending_acks.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

TEST(PendingAcks, EntryIsTakenOnceBySeqNoOrTimeout) {
    PendingAcks<std::string> pending;
    const base::Instant now{1h};
    pending.add(1, now + 1s, "one");
    pending.add(2, now + 2s, "two");
    EXPECT_EQ(pending.deadline(), now + 1s);
    EXPECT_EQ(pending.take(1), "one");
    EXPECT_FALSE(pending.take(1));
    EXPECT_FALSE(pending.takeDue(now + 1s));
    EXPECT_EQ(pending.takeDue(now + 2s), "two");
    EXPECT_TRUE(pending.empty());
    EXPECT_FALSE(pending.deadline());
}

TEST(PendingAcks, EnforcesCapacity) {
    PendingAcks<int> pending;
    for (std::uint32_t i = 1; i <= kMaxPendingAcks; ++i) {
        EXPECT_TRUE(pending.add(i, {}, 0));
    }
    EXPECT_FALSE(pending.add(0, {}, 0));
    EXPECT_EQ(pending.size(), kMaxPendingAcks);
    pending.clear();
    EXPECT_TRUE(pending.empty());
}

}  // namespace
}  // namespace swimscope::poller
