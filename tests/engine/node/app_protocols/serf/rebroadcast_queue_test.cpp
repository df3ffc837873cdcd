#include "engine/node/app_protocols/serf/rebroadcast_queue.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {
namespace {

using Kind = RebroadcastQueue::Kind;

std::vector<base::Bytes> drawMessages(RebroadcastQueue& queue, std::size_t limit = 1000,
                                      std::uint32_t transmits = 2) {
    std::vector<base::Bytes> out;
    queue.getBroadcasts(/*overhead=*/3, limit, transmits, out);
    return out;
}

TEST(RebroadcastQueue, OrdersIntentsThenQueriesThenEvents) {
    RebroadcastQueue queue;
    queue.queue(Kind::UserEvents, {3});
    queue.queue(Kind::Queries, {2});
    queue.queue(Kind::Intents, {1});
    EXPECT_EQ(drawMessages(queue), (std::vector<base::Bytes>{{1}, {2}, {3}}));
}

TEST(RebroadcastQueue, RetransmitsUntilLimit) {
    RebroadcastQueue queue;
    queue.queue(Kind::Intents, {1}, /*ticket=*/7);
    drawMessages(queue);
    EXPECT_FALSE(queue.empty());
    EXPECT_FALSE(queue.isFinished(7));
    drawMessages(queue);
    EXPECT_TRUE(queue.empty());
    EXPECT_TRUE(queue.isFinished(7));
}

TEST(RebroadcastQueue, RespectsByteLimit) {
    RebroadcastQueue queue;
    queue.queue(Kind::Intents, base::Bytes(10, 1));
    queue.queue(Kind::UserEvents, base::Bytes(10, 2));
    queue.queue(Kind::UserEvents, base::Bytes(5, 3));
    EXPECT_EQ(drawMessages(queue, /*limit=*/21).size(), 2u);
}

TEST(RebroadcastQueue, AllKindsShareTheLimitIncludingOverhead) {
    for (std::size_t limit = 0; limit < 50; ++limit) {
        RebroadcastQueue queue;
        for (const Kind kind : {Kind::Intents, Kind::Queries, Kind::UserEvents}) {
            queue.queue(kind, base::Bytes(10, 1));
        }
        EXPECT_EQ(drawMessages(queue, limit).size(), limit / (10 + 3)) << limit;
    }
}

TEST(RebroadcastQueue, RejectsOversizedMessage) {
    RebroadcastQueue queue;
    EXPECT_FALSE(queue.queue(Kind::UserEvents, base::Bytes(kMaxSerfRebroadcastBytes + 1, 1)));
    EXPECT_TRUE(queue.empty());
}

TEST(RebroadcastQueue, IsBounded) {
    RebroadcastQueue queue;
    for (std::size_t i = 0; i < kMaxQueuedRebroadcasts + 5; ++i) {
        queue.queue(Kind::Queries, {1});
    }
    EXPECT_EQ(queue.size(), kMaxQueuedRebroadcasts);
}

}  // namespace
}  // namespace swimscope::app_protocols
