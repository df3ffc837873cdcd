#include "engine/poller/doctor/endpoint_check.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/poller/limits.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

class EndpointCheckTest : public testing::Test {
protected:
    PollerContext context{PollerOptions{}, wire::Security{}, /*seed=*/1};
    base::Instant now{1h};

    std::vector<io::Action> actions() {
        std::vector<io::Action> out;
        context.sender.takeActions(out);
        return out;
    }
    io::ExchangeId openedStream(EndpointCheck& check) {
        for (const io::Action& action : actions()) {
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                check.handleStreamOpened(now, open->id);
                return open->id;
            }
        }
        ADD_FAILURE() << "no TCP connection was requested";
        return {};
    }
};

TEST_F(EndpointCheckTest, StartsTcpRequestAndPingsTogether) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", "a"});
    check.begin(now);
    const auto requests = actions();
    ASSERT_EQ(requests.size(), 3u);
    EXPECT_EQ(std::get<io::SendDatagram>(requests[0]).to.port, 7946) << "the default port";
    EXPECT_TRUE(std::holds_alternative<io::SendDatagram>(requests[1]));
    EXPECT_TRUE(std::holds_alternative<io::OpenStream>(requests[2]));
    EXPECT_TRUE(check.deadline());
}

TEST_F(EndpointCheckTest, IgnoresUnrelatedInput) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", ""});
    check.begin(now);
    EXPECT_FALSE(check.handleStreamData(now, {999}, base::asBytes("x")));
    EXPECT_FALSE(check.handleStreamEnded(now, {999}));
    EXPECT_FALSE(check.handleStreamFailed(now, {999}, {io::Failure::Reset, base::verbatim("x")}));
    EXPECT_FALSE(check.handleAck(now, wire::Ack{1, {}}));
    EXPECT_FALSE(check.handleSendError(now, *base::Endpoint::parse("10.0.0.2:7946"),
                                       {io::Failure::Forbidden, base::verbatim("x")}));
    EXPECT_FALSE(check.handleHostResolved(now, {7}, {}, base::verbatim("x")));
}

TEST_F(EndpointCheckTest, TruncatesOversizedResponse) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", ""});
    check.begin(now);
    const io::ExchangeId id = openedStream(check);
    base::Bytes head;
    base::fromHex("0683a44a6f696ec2a54e6f646573ce00100000ac557365725374617465", head);
    head.insert(head.end(), {'L', 'e', 'n', 0});
    check.handleStreamData(now, id, head);
    base::Bytes node;
    base::fromHex("81a44e616d65da0400", node);
    node.resize(node.size() + 1024, 'x');
    std::size_t sent = 0;
    while (check.result().responses.empty() && sent < 2 * kMaxCheckResponseBytes) {
        check.handleStreamData(now, id, node);
        sent += node.size();
    }
    ASSERT_EQ(check.result().responses.size(), 1u);
    EXPECT_EQ(check.result().responses[0].reply, CheckReply::Truncated);
    EXPECT_LE(sent, kMaxCheckResponseBytes + 2 * node.size());
}

TEST_F(EndpointCheckTest, CancelClosesStream) {
    EndpointCheck check(context, CheckEndpoint{"10.0.0.1", ""});
    check.begin(now);
    const io::ExchangeId id = openedStream(check);
    check.cancel();
    const auto requests = actions();
    EXPECT_TRUE(std::any_of(requests.begin(), requests.end(), [&](const io::Action& action) {
        const auto* close = std::get_if<io::CloseStream>(&action);
        return close != nullptr && close->id == id;
    }));
    EXPECT_TRUE(check.isDone());
    EXPECT_FALSE(check.deadline());
}

}  // namespace
}  // namespace swimscope::poller
