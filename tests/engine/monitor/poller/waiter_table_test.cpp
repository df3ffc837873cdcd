#include "engine/monitor/poller/waiter_table.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/connection.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

class WaiterTableTest : public testing::Test {
protected:
    io::Task<> collect(InputKey key, std::vector<Input>& inputs) {
        Inbox inbox(table);
        inbox.expect(key);
        while (true) {
            const Input input = co_await inbox.receive();
            inputs.push_back(input);
        }
    }
    io::Task<> dial() {
        Connection connection(context, address, "a", 1s);
        co_await connection.receive(connection.dialDeadline());
    }
    io::Task<> dialTwice() {
        const io::Task<> concurrent = dial();
        co_await dial();
    }

    const base::Endpoint address = *base::Endpoint::parse("10.0.0.1:7946");
    PollerContext context{PollerOptions{}, wire::Security{}, /*seed=*/1};
    WaiterTable& table = context.waiters;
    std::vector<Input> received;
};

TEST_F(WaiterTableTest, DeliversAReplyOnceWithItsRtt) {
    table.setTime(base::Instant{1s});
    const io::Task<> task = collect(AckKey{7}, received);
    table.setTime(base::Instant{1s + 30ms});
    EXPECT_TRUE(table.deliver(AckKey{7}, {.kind = Input::Ack}));
    EXPECT_FALSE(table.deliver(AckKey{7}, {.kind = Input::Ack}));
    ASSERT_EQ(received.size(), 1u);
    EXPECT_EQ(received[0].elapsed, 30ms);
}

TEST_F(WaiterTableTest, IgnoresUnrelatedInput) {
    const io::Task<> ack = collect(AckKey{7}, received);
    const io::Task<> ping = collect(PingKey{"probe-7"}, received);
    for (const InputKey& key :
         std::vector<InputKey>{AckKey{8}, NackKey{7}, PingKey{"probe-7x"}, io::ExchangeId{7},
                               io::ResolveId{7}, SendErrorKey(address)}) {
        EXPECT_FALSE(table.deliver(key, {})) << key.index();
    }
    EXPECT_TRUE(received.empty());
}

TEST_F(WaiterTableTest, AssignsSendErrorsInTheOrderOfThePackets) {
    std::vector<Input> later;
    const io::Task<> first = collect(SendErrorKey(address), received);
    const io::Task<> second = collect(SendErrorKey(address), later);
    table.deliver(SendErrorKey(address), {.kind = Input::SendError});
    EXPECT_TRUE(later.empty());
    table.deliver(SendErrorKey(address), {.kind = Input::SendError});
    EXPECT_EQ(received.size(), 1u);
    EXPECT_EQ(later.size(), 1u);
}

TEST_F(WaiterTableTest, CancellationClosesAllStreamsOfATask) {
    io::Task<> task = dialTwice();
    task = {};
    std::vector<io::Action> actions;
    context.sender.takeActions(actions);
    ASSERT_EQ(actions.size(), 4u);
    for (std::size_t i = 0; i < 2; ++i) {
        const io::ExchangeId id = std::get<io::OpenStream>(actions[i]).id;
        EXPECT_EQ(std::get<io::CloseStream>(actions[3 - i]).id, id);
        EXPECT_FALSE(table.deliver(id, {.kind = Input::Connected}));
    }
    EXPECT_FALSE(table.deadline());
}

}  // namespace
}  // namespace swimscope::poller
