#include "engine/library/send_queue.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/library/limits.h"

namespace swimscope::library {
namespace {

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

    SendQueue queue;
    std::vector<std::string> results;
};

TEST_F(SendQueueTest, UnresponsiveMemberDoesNotDelayOthers) {
    add("frozen", 1000);
    EXPECT_EQ(startAll().size(), kMaxSendsPerMember);
    add("healthy", 1);
    EXPECT_EQ(startAll().at(0).command.node, "healthy");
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
