#include "engine/monitor/poller/doctor/endpoint_check.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {
namespace {

class EndpointCheckTest : public testing::Test {
protected:
    PollerContext context{PollerOptions{}, wire::Security{}, /*seed=*/1};

    std::vector<io::Action> actions() {
        std::vector<io::Action> out;
        context.sender.takeActions(out);
        return out;
    }
    io::ExchangeId openedStream() {
        for (const io::Action& action : actions()) {
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                context.waiters.deliver(open->id, {.kind = Input::Connected});
                return open->id;
            }
        }
        ADD_FAILURE() << "no TCP connection was requested";
        return {};
    }
};

TEST_F(EndpointCheckTest, StartsTcpRequestAndPingsTogether) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", "a"});
    io::Task<> task = check.run();
    const auto requests = actions();
    ASSERT_EQ(requests.size(), 3u);
    EXPECT_EQ(std::get<io::SendDatagram>(requests[0]).to.port, 7946) << "the default port";
    EXPECT_TRUE(std::holds_alternative<io::SendDatagram>(requests[1]));
    EXPECT_TRUE(std::holds_alternative<io::OpenStream>(requests[2]));
    EXPECT_TRUE(context.waiters.deadline());
}

TEST_F(EndpointCheckTest, TruncatesOversizedResponse) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", ""});
    io::Task<> task = check.run();
    const io::ExchangeId id = openedStream();
    base::Bytes head;
    base::fromHex("0683a44a6f696ec2a54e6f646573ce00100000ac557365725374617465", head);
    head.insert(head.end(), {'L', 'e', 'n', 0});
    context.waiters.deliver(id, {.kind = Input::Data, .bytes = head});
    base::Bytes node;
    base::fromHex("81a44e616d65da0400", node);
    node.resize(node.size() + 1024, 'x');
    std::size_t sent = 0;
    while (check.result().responses.empty() && sent < 2 * kMaxCheckResponseBytes) {
        context.waiters.deliver(id, {.kind = Input::Data, .bytes = node});
        sent += node.size();
    }
    ASSERT_EQ(check.result().responses.size(), 1u);
    EXPECT_EQ(check.result().responses[0].reply, CheckReply::Truncated);
    EXPECT_LE(sent, kMaxCheckResponseBytes + 2 * node.size());
}

TEST_F(EndpointCheckTest, CancelClosesStream) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", ""});
    io::Task<> task = check.run();
    const io::ExchangeId id = openedStream();
    task = {};
    const auto requests = actions();
    EXPECT_TRUE(std::any_of(requests.begin(), requests.end(), [&](const io::Action& action) {
        const auto* close = std::get_if<io::CloseStream>(&action);
        return close != nullptr && close->id == id;
    }));
    EXPECT_FALSE(context.waiters.deliver(id, {.kind = Input::Closed}));
}

}  // namespace
}  // namespace swimscope::poller
