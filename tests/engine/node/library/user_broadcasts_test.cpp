#include "engine/node/library/user_broadcasts.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/library/limits.h"

namespace swimscope::library {

namespace {

TEST(UserBroadcasts, ReportsEvictionsByCountAndBySize) {
    const auto expectCapacity = [](std::size_t size, std::size_t capacity) {
        UserBroadcasts queue;
        int failures = 0;
        for (std::size_t i = 0; i < capacity + 2; ++i) {
            queue.add(std::to_string(i), base::Bytes(size),
                      [&](const swim::CommandResult& result) { failures += result.ok ? 0 : 1; });
        }
        EXPECT_EQ(failures, 2);
    };
    expectCapacity(1, kMaxQueuedMessages);
    expectCapacity(1024, kMaxQueuedBytes / 1024);
}

TEST(UserBroadcasts, NameOfFinishedBroadcastReplacesNothing) {
    UserBroadcasts queue;
    std::vector<base::Bytes> sent;
    const auto ignore = [](const swim::CommandResult&) {};
    queue.add("a", {1}, ignore);
    queue.take(/*overhead=*/0, /*limit=*/100, /*transmitLimit=*/1, sent);
    queue.add("b", {2}, ignore);
    queue.add("a", {3}, ignore);
    queue.take(/*overhead=*/0, /*limit=*/100, /*transmitLimit=*/1, sent);
    EXPECT_EQ(sent.size(), 3u);
    EXPECT_TRUE(queue.empty());
}

}  // namespace

}  // namespace swimscope::library
