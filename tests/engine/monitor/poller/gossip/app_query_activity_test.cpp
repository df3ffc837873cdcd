#include "engine/monitor/poller/gossip/app_query_activity.h"

#include <optional>

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"
#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;
using test::convergedCluster;
using test::PolledCluster;

constexpr std::uint8_t kResponseType = 5;

/// Fixture with a poller that has sent a query to host 1. It records the poller's outgoing packets.
struct AppQueryFixture {
    AppQueryFixture() {
        polled.spy.onAction = [this](const io::Action& action) {
            if (const auto* datagram = std::get_if<io::SendDatagram>(&action)) {
                sent.push_back(*datagram);
            }
        };
        polled.command(SendAppQuery{address, {4, 'w', 'h', 'o'}, kResponseType});
    }
    void receive(const base::Endpoint& from, std::uint8_t firstByte) {
        const base::Bytes message{static_cast<std::uint8_t>(wire::MessageType::User), firstByte,
                                  'x'};
        polled.spy.datagram(polled.cluster.now(), from, message);
        polled.cluster.drainActions(polled.id());
        polled.cluster.runFor(1ms);
    }

    PolledCluster polled{convergedCluster(2)};
    const base::Endpoint address = polled.cluster.host(1).address();
    std::vector<io::SendDatagram> sent;
};

TEST(AppQuery, SendsOneMessageToTarget) {
    AppQueryFixture fixture;
    fixture.polled.cluster.runFor(1min);
    ASSERT_EQ(fixture.sent.size(), 1u);
    EXPECT_EQ(fixture.sent[0].to, fixture.address);
    const base::Bytes expected{static_cast<std::uint8_t>(wire::MessageType::User), 4, 'w', 'h',
                               'o'};
    EXPECT_EQ(fixture.sent[0].bytes, expected);
}

TEST(AppQuery, EmitsResponse) {
    AppQueryFixture fixture;
    fixture.receive(fixture.address, kResponseType);
    const auto gossip = fixture.polled.all<GossipReceived>();
    ASSERT_EQ(gossip.size(), 1u);
    EXPECT_EQ(gossip[0].kind, GossipKind::User);
    EXPECT_EQ(gossip[0].senderAddress, fixture.address);
    EXPECT_EQ(gossip[0].bytes, (base::Bytes{kResponseType, 'x'}));
}

TEST(AppQuery, IgnoresUnsolicitedMessages) {
    AppQueryFixture fixture;
    fixture.receive(fixture.polled.cluster.host(2).address(), kResponseType);
    fixture.receive(fixture.address, kResponseType + 1);
    fixture.polled.cluster.runFor(kAppQueryTimeout + 1s);
    fixture.receive(fixture.address, kResponseType);
    EXPECT_TRUE(fixture.polled.all<GossipReceived>().empty());
}

}  // namespace
}  // namespace swimscope::poller
