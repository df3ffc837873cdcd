#include "engine/monitor/events/event_digest.h"

#include <gtest/gtest.h>

namespace swimscope::events {
namespace {

EventRecord recordOf(SessionEvent event) {
    return {0, {}, {}, std::move(event)};
}

TEST(EventDigest, KeepsTheLatestStateInItsOriginalPosition) {
    EventDigest digest(10, 1000);
    digest.add(recordOf(PollingState{.isPaused = true}));
    digest.add(recordOf(diagnosis::Change{}));
    digest.add(recordOf(PollingState{.isPaused = false}));

    const std::vector<EventRecord> records = digest.records();
    ASSERT_EQ(records.size(), 2u);
    EXPECT_TRUE(std::holds_alternative<diagnosis::Change>(records[0].event));
    EXPECT_FALSE(std::get<PollingState>(records[1].event).isPaused);
}

TEST(EventDigest, PingsDoNotDisplaceChanges) {
    EventDigest digest(3, 1000);
    digest.add(recordOf(diagnosis::Change{}));
    for (int ping = 0; ping < 10; ++ping) {
        digest.add(recordOf(poller::PollerEvent(poller::PingCompleted{})));
    }

    const std::vector<EventRecord> records = digest.records();
    ASSERT_EQ(records.size(), 4u);
    EXPECT_TRUE(std::holds_alternative<diagnosis::Change>(records[0].event));
}

TEST(EventDigest, UpdatesAMessageInPlace) {
    EventDigest digest(10, 10'000);
    for (const MessageRecord& message :
         {MessageRecord{.id = 1}, {.id = 2}, {.id = 1, .isUpdate = true, .copyCount = 5}}) {
        digest.add(recordOf(std::make_shared<const MessageRecord>(message)));
    }
    ASSERT_EQ(digest.records().size(), 2u);
    EXPECT_EQ(std::get<MessageRef>(digest.records()[0].event)->copyCount, 5u);
}

TEST(EventDigest, DropsTheOldestMessagesBeyondTheByteLimit) {
    EventDigest digest(10, 10'000);
    for (const std::size_t size : {6000u, 3000u, 4000u}) {
        digest.add(recordOf(
            std::make_shared<const MessageRecord>(MessageRecord{.payload = base::Bytes(size)})));
    }

    EXPECT_EQ(digest.records().size(), 2u);
}

TEST(EventDigest, OmitsSuspicionsThatHaveEnded) {
    EventDigest digest(10, 1000);
    digest.add(recordOf(diagnosis::SuspectedNode{"n1", {diagnosis::SuspicionRecord{}}}));
    digest.add(recordOf(diagnosis::SuspectedNode{"n2", {diagnosis::SuspicionRecord{}}}));
    digest.add(recordOf(diagnosis::SuspectedNode{"n1", {}}));

    const std::vector<EventRecord> records = digest.records();
    ASSERT_EQ(records.size(), 1u);
    EXPECT_EQ(std::get<diagnosis::SuspectedNode>(records[0].event).node, "n2");
}

}  // namespace
}  // namespace swimscope::events
