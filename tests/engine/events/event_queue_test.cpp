#include "engine/events/event_queue.h"

#include <gtest/gtest.h>

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::events {
namespace {

constexpr std::size_t kBytes = 1u << 20;

EventRecord sample(const std::string& node, int milliseconds) {
    return {0,
            {},
            {},
            swim::Event(swim::ProbeAnswered{
                node, swim::ProbeKind::Direct, std::chrono::milliseconds(milliseconds), {}})};
}

EventRecord notice(const std::string& text) {
    return {0, {}, {}, SessionNotice{SessionNotice::Severity::Info, base::verbatim(text)}};
}

MemberListing makeListing() {
    MemberListing listing;
    listing.members.resize(1);
    return listing;
}

std::string noticeText(const EventRecord& record) {
    return std::get<SessionNotice>(record.event).text;
}

TEST(EventQueue, FindingEventPrecedesItsStatusAndSurvivesAnOverflow) {
    for (const int noticeCount : {0, 100}) {
        EventQueue queue(16, kBytes, makeListing, [] {});
        queue.put({0, {}, {}, StatusUpdated{}});
        queue.put({0, {}, {}, diagnosis::FindingEvent{}});
        queue.put({0, {}, {}, StatusUpdated{}});
        for (int i = 0; i < noticeCount; ++i) {
            queue.put(notice("a"));
        }
        EventBatch batch;
        ASSERT_TRUE(queue.take(batch));
        EXPECT_TRUE(std::holds_alternative<diagnosis::FindingEvent>(batch.records[0].event));
    }
}

TEST(EventQueue, DeliversEventsOnceInOrder) {
    EventQueue queue(100, kBytes, makeListing, [] {});
    EventBatch batch;
    EXPECT_FALSE(queue.take(batch));
    queue.put(notice("a"));
    queue.put(notice("b"));
    ASSERT_TRUE(queue.take(batch));
    ASSERT_EQ(batch.records.size(), 2u);
    EXPECT_EQ(noticeText(batch.records[0]), "a");
    EXPECT_EQ(noticeText(batch.records[1]), "b");
    EXPECT_EQ(batch.dropped, 0u);
    EXPECT_FALSE(queue.take(batch));
    EXPECT_TRUE(batch.records.empty());
}

TEST(EventQueue, WakesOncePerDrainedBatch) {
    int wakes = 0;
    EventQueue queue(100, kBytes, makeListing, [&] { ++wakes; });
    EventBatch batch;
    queue.put(notice("a"));
    queue.put(notice("b"));
    EXPECT_EQ(wakes, 1);
    queue.take(batch);
    queue.put(notice("c"));
    EXPECT_EQ(wakes, 2);
}

TEST(EventQueue, RetainsAllSamplesWithoutBacklog) {
    EventQueue queue(100, kBytes, makeListing, [] {});
    queue.put(sample("n1", 1));
    queue.put(sample("n1", 2));
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(batch.records.size(), 2u);
}

TEST(EventQueue, MergesSamplesPerNodeWhenHalfFull) {
    EventQueue queue(4, kBytes, makeListing, [] {});
    queue.put(notice("a"));
    queue.put(notice("b"));
    for (int i = 1; i <= 50; ++i) {
        queue.put(sample("n1", i));
    }
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    ASSERT_EQ(batch.records.size(), 3u);
    EXPECT_EQ(batch.dropped, 49u);
    const auto& event = std::get<swim::Event>(batch.records[2].event);
    EXPECT_EQ(std::get<swim::ProbeAnswered>(event).rtt, std::chrono::milliseconds(50));
}

TEST(EventQueue, DropsSamplesFirst) {
    EventQueue queue(16, kBytes, makeListing, [] {});
    for (int i = 0; i < 8; ++i) {
        queue.put(sample("n" + std::to_string(i), 1));
    }
    for (int i = 0; i < 10; ++i) {
        queue.put(notice(std::to_string(i)));
    }
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    ASSERT_EQ(batch.records.size(), 10u);
    EXPECT_EQ(noticeText(batch.records[0]), "0");
    EXPECT_EQ(batch.dropped, 8u);
    EXPECT_EQ(queue.droppedCount(), 8u);
}

TEST(EventQueue, ResyncsOnOverflow) {
    EventQueue queue(8, kBytes, makeListing, [] {});
    for (int i = 0; i < 9; ++i) {
        queue.put(notice(std::to_string(i)));
    }
    queue.put(notice("after"));
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    ASSERT_EQ(batch.records.size(), 2u);
    const auto& listing = std::get<MemberListing>(batch.records[0].event);
    EXPECT_TRUE(listing.lost);
    EXPECT_EQ(listing.members.size(), 1u);
    EXPECT_EQ(noticeText(batch.records[1]), "after");
    EXPECT_EQ(batch.dropped, 9u);
}

EventRecord message(std::size_t bytes) {
    app_protocols::AppMessage appMessage;
    appMessage.bytes.resize(bytes);
    return {0, {}, {}, app_protocols::AppEvent(appMessage)};
}

const app_protocols::AppMessage& messageIn(const EventRecord& record) {
    return std::get<app_protocols::AppMessage>(std::get<app_protocols::AppEvent>(record.event));
}

TEST(EventQueue, TruncatesPayloadsOverByteLimit) {
    EventQueue queue(1000, kBytes, makeListing, [] {});
    for (int i = 0; i < 100; ++i) {
        queue.put(message(100'000));
    }
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    ASSERT_EQ(batch.records.size(), 100u) << "message events are never dropped";
    std::size_t totalBytes = 0;
    for (const EventRecord& record : batch.records) {
        totalBytes += messageIn(record).bytes.size();
        EXPECT_EQ(messageIn(record).bytes.size() + messageIn(record).omitted, 100'000u);
    }
    EXPECT_LE(totalBytes, kBytes);
    EXPECT_EQ(messageIn(batch.records.front()).omitted, 0u);
    EXPECT_EQ(messageIn(batch.records.back()).bytes.size(), EventQueue::kTruncatedPayloadSize);
    // An empty queue accepts a payload of any size.
    queue.put(message(3 * kBytes));
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(messageIn(batch.records.front()).omitted, 0u);
}

TEST(EventQueue, ResyncsWhenTruncatedPayloadsOverflow) {
    EventQueue queue(100'000, kBytes, makeListing, [] {});
    for (int i = 0; i < 4000; ++i) {
        queue.put(message(1000));
    }
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    std::size_t totalBytes = 0;
    for (const EventRecord& record : batch.records) {
        totalBytes += std::holds_alternative<MemberListing>(record.event)
                          ? 0
                          : messageIn(record).bytes.size();
    }
    EXPECT_LE(totalBytes, kBytes);
    EXPECT_GT(batch.dropped, 0u);
}

TEST(EventQueue, DropsRejectionsFirst) {
    EventQueue queue(16, kBytes, makeListing, [] {});
    queue.put(notice("kept"));
    for (int i = 0; i < 1000; ++i) {
        queue.put({0, {}, {}, swim::Event(swim::PeerInputRejected{{}, base::verbatim("garbage")})});
    }
    queue.put(notice("too"));
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(noticeText(batch.records.front()), "kept");
    EXPECT_EQ(noticeText(batch.records.back()), "too");
    EXPECT_LE(batch.records.size(), 16u);
    EXPECT_EQ(batch.dropped + batch.records.size(), 1002u);
}

TEST(EventQueue, CountsAckPayloadsTowardByteLimit) {
    EventQueue queue(1000, kBytes, makeListing, [] {});
    queue.put(notice("kept"));
    for (int i = 0; i < 500; ++i) {
        EventRecord record = sample("n" + std::to_string(i), 1);
        std::get<swim::ProbeAnswered>(std::get<swim::Event>(record.event)).payload.resize(50'000);
        queue.put(std::move(record));
    }
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    EXPECT_LE(batch.records.size(), 1 + kBytes / 50'000);
    EXPECT_EQ(noticeText(batch.records.front()), "kept");
    EXPECT_EQ(batch.dropped + batch.records.size(), 501u);
}

TEST(EventQueue, DropsPeriodicPollerEventsFirst) {
    EventQueue queue(16, kBytes, makeListing, [] {});
    queue.put(notice("kept"));
    for (int i = 0; i < 300; ++i) {
        queue.put({0, {}, {}, poller::PollerEvent(poller::PingCompleted{"n", {}, {}, {}})});
        queue.put({0, {}, {}, poller::PollerEvent(poller::PollProgress{})});
        queue.put(
            {0, {}, {}, poller::PollerEvent(poller::InputRejected{{}, base::verbatim("garbage")})});
        queue.put({0, {}, {}, PollerMetrics{}});
    }
    poller::PollProgress finished;
    finished.done = true;
    queue.put({0, {}, {}, poller::PollerEvent(finished)});
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(noticeText(batch.records.front()), "kept");
    const auto& last = std::get<poller::PollerEvent>(batch.records.back().event);
    EXPECT_TRUE(std::get<poller::PollProgress>(last).done);
}

EventRecord status(std::uint32_t member) {
    auto known = std::make_shared<diagnosis::ClusterStatus>();
    known->counts.alive = member;
    return {0, {}, {}, StatusUpdated{std::move(known)}};
}

std::vector<std::size_t> aliveCounts(const EventBatch& batch) {
    std::vector<std::size_t> all;
    for (const EventRecord& record : batch.records) {
        if (const auto* update = std::get_if<StatusUpdated>(&record.event)) {
            all.push_back(update->status->counts.alive);
        }
    }
    return all;
}

TEST(EventQueue, RetainsOnlyLatestStatus) {
    EventQueue queue(100, kBytes, makeListing, [] {});
    queue.put(status(1));
    queue.put(notice("a"));
    queue.put(status(2));
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(aliveCounts(batch), std::vector<std::size_t>{2});
    queue.put(status(3));
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(aliveCounts(batch), std::vector<std::size_t>{3});
}

TEST(EventQueue, StatusSurvivesOverflow) {
    EventQueue queue(4, kBytes, makeListing, [] {});
    queue.put(status(7));
    for (int i = 0; i < 20; ++i) {
        queue.put(notice("a"));
    }
    EventBatch batch;
    ASSERT_TRUE(queue.take(batch));
    EXPECT_EQ(aliveCounts(batch), std::vector<std::size_t>{7});
}

}  // namespace
}  // namespace swimscope::events
