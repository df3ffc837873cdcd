#include "engine/node/library/send_queue.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/library/limits.h"

namespace swimscope::library {
namespace {

constexpr base::Duration kTcpTimeout = std::chrono::seconds(10);

struct SendQueueTest : testing::Test {
    void add(const std::string& member, std::size_t count, std::size_t bytes = 1) {
        for (std::size_t i = 0; i < count; ++i) {
            queue.add({{member, base::Bytes(bytes, 0)}, [this](const swim::CommandResult& result) {
                           results.push_back(result.text.text());
                       }});
        }
    }
    std::vector<SendQueue::Send> startAll() {
        std::vector<SendQueue::Send> started;
        while (auto send = queue.takeNext()) {
            started.push_back(*std::move(send));
        }
        return started;
    }

    /// Completes the messages to "healthy" and returns their count. The others stay in progress.
    std::size_t completeHealthy() {
        std::size_t count = 0;
        while (auto send = queue.takeNext()) {
            if (send->command.node == "healthy") {
                send->done(makeSuccess(base::verbatim("sent")));
                ++count;
            }
        }
        return count;
    }

    base::Instant now{};
    SendQueue queue{[this] { return now; }, kTcpTimeout};
    std::vector<std::string> results;
};

TEST_F(SendQueueTest, UnresponsiveMembersDoNotDelayOthers) {
    for (int member = 0; member < 127; ++member) {
        add(std::to_string(member), 50);
        startAll();
        add("healthy", 20);
        ASSERT_EQ(completeHealthy(), 20u) << member;
    }
}

TEST_F(SendQueueTest, MembersThatTimedOutCannotTakeAllConnections) {
    for (int member = 0; member < 1000; ++member) {
        add(std::to_string(member), 50);
    }
    for (int round = 0; round < 5; ++round) {
        for (const SendQueue::Send& send : startAll()) {
            send.done(makeFailure(base::ErrorCode::Timeout, "timeout"));
        }
    }
    EXPECT_FALSE(startAll().empty());
    add("healthy", 20);
    EXPECT_EQ(completeHealthy(), 20u);
}

TEST_F(SendQueueTest, ConnectionsOfMemberFollowItsResults) {
    add("a", 100);
    std::vector<std::size_t> connections;
    for (const bool isSent : {true, true, true, false, true, true}) {
        const auto started = startAll();
        connections.push_back(started.size());
        for (const SendQueue::Send& send : started) {
            send.done(isSent ? makeSuccess({}) : makeFailure({}));
        }
    }
    EXPECT_EQ(connections, (std::vector<std::size_t>{4, 8, 16, 16, 1, 2}));
}

TEST_F(SendQueueTest, FullQueueFailsTheLargestBacklog) {
    add("frozen", kMaxQueuedMessages);
    add("healthy", 3, 1'000'000);
    add("frozen", 1);
    EXPECT_EQ(results,
              std::vector<std::string>(4, "Cannot send to frozen: the send queue is full"));
    EXPECT_EQ(completeHealthy(), 3u);
}

TEST_F(SendQueueTest, StalledBacklogsYieldTheWholeQueue) {
    for (int member = 0; member < 8; ++member) {
        add(std::to_string(member), 12, kMaxQueuedBytes / 64);
        startAll();
    }
    now += kSendStallTime;
    add("healthy", 4, kMaxQueuedBytes / 4);
    add("0", 1);
    EXPECT_EQ(completeHealthy(), 4u);
}

TEST_F(SendQueueTest, MessageToSeveralMembersCountsOnce) {
    const swim::ReliableMessage message(base::Bytes(kMaxQueuedBytes / 4, 0));
    for (int round = 0; round < 3; ++round) {
        for (int member = 0; member < 10; ++member) {
            queue.add({{std::to_string(member), message}, [](const swim::CommandResult&) {}});
        }
        add("healthy", 3, kMaxQueuedBytes / 4);
        EXPECT_EQ(queue.size(), 13u);
        for (const SendQueue::Send& send : startAll()) {
            send.done(makeSuccess({}));
        }
    }
    add("healthy", 5, kMaxQueuedBytes / 4);
    EXPECT_EQ(queue.size(), 4u);
}

TEST_F(SendQueueTest, BacklogFailsAfterThreeTimeoutsWithoutASuccess) {
    add("blocked", 100);
    add("lossy", 100);
    std::vector<std::size_t> waiting;
    for (int round = 0; round < 7; ++round) {
        const auto started = startAll();
        now += kTcpTimeout;
        for (const SendQueue::Send& send : started) {
            const bool isSent = send.command.node == "lossy" && round % 3 == 2;
            send.done(isSent ? makeSuccess({}) : makeFailure({}));
        }
        waiting.push_back(queue.size());
    }
    EXPECT_EQ(waiting, (std::vector<std::size_t>{192, 190, 94, 92, 91, 90, 88}));
}

TEST_F(SendQueueTest, WaitingForAConnectionDoesNotCountAsFailing) {
    add("a", 100);
    now += 5 * kTcpTimeout;
    startAll().front().done(makeFailure({}));
    EXPECT_EQ(queue.size(), 100 - kInitialSendWindow);
}

TEST_F(SendQueueTest, RestartedMemberDoesNotWaitForOldConnections) {
    add("a", kInitialSendWindow + 2);
    const auto old = startAll();
    queue.removeMember("a", {base::ErrorCode::NodeGone, "dead"});
    EXPECT_EQ(results, std::vector<std::string>(2, "Cannot send to a: dead"));
    add("a", 50);
    old.front().done(makeFailure(base::ErrorCode::Timeout, "timeout"));
    EXPECT_EQ(startAll().size(), kInitialSendWindow);
}

TEST_F(SendQueueTest, FailedBacklogFreesNoConnections) {
    add("a", kInitialSendWindow + 2);
    startAll();
    queue.failWaiting("a", {base::ErrorCode::NodeGone, "dead"});
    EXPECT_EQ(results, std::vector<std::string>(2, "Cannot send to a: dead"));
    add("a", 50);
    EXPECT_TRUE(startAll().empty());
}

TEST_F(SendQueueTest, SendsEverythingWithinConnectionLimit) {
    for (int member = 0; member < 37; ++member) {
        add(std::to_string(member), 41);
    }
    for (auto started = startAll(); !started.empty(); started = startAll()) {
        EXPECT_LE(started.size(), kMaxSends);
        for (const SendQueue::Send& send : started) {
            send.done(makeSuccess(base::verbatim("sent")));
        }
    }
    EXPECT_EQ(results, std::vector<std::string>(37 * 41, "sent"));
}

TEST_F(SendQueueTest, FailsWhileFull) {
    add("a", 5, kMaxQueuedBytes / 4);
    EXPECT_EQ(startAll().size(), 4u);
    add("a", kMaxQueuedMessages + 1);
    EXPECT_EQ(results, std::vector<std::string>(2, "Cannot send to a: the send queue is full"));
}

}  // namespace
}  // namespace swimscope::library
