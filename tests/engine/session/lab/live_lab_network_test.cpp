#include "engine/session/lab/live_lab_network.h"

#include <gtest/gtest.h>

#include "engine/session/limits.h"

namespace swimscope::session {
namespace {

using std::chrono::milliseconds;

constexpr sim::HostId kLabNode = 1;
constexpr sim::HostId kOtherLabNode = 2;
constexpr sim::HostId kSerf = 3;
constexpr sim::HostId kGo = 4;

base::Endpoint loopback(std::uint16_t port) {
    return {base::IpAddress::v4(127, 0, 0, 1), port};
}

class LiveNetworkTest : public testing::Test {
protected:
    LiveNetworkTest() {
        live.attach(kLabNode, loopback(17946), /*external=*/false);
        live.attach(kOtherLabNode, loopback(17947), /*external=*/false);
        live.attach(kSerf, loopback(7950), /*external=*/true);
    }
    net::PacketDecision send(std::uint16_t to) {
        return gate->filterOutgoing(now, loopback(to), ping);
    }
    net::PacketDecision receive(std::uint16_t from) {
        return gate->filterIncoming(now, loopback(from), ping);
    }
    sim::Network& network() { return live.network(); }

    static sim::Link perfectLink() {
        sim::Link link;
        link.latency = {};
        return link;
    }
    bool dialedByLabNode = false;
    LiveNetwork live{perfectLink(),
                     /*seed=*/1, [this](const base::Endpoint&) { return dialedByLabNode; }};
    const sim::Latency noDelay;
    std::unique_ptr<net::TrafficGate> gate = live.makeGate(kLabNode, noDelay);
    base::Instant now{std::chrono::hours(1)};
    const base::Bytes ping{0, 0x80};
};

TEST_F(LiveNetworkTest, InstantPacketIsDisplayedForMinimumTime) {
    EXPECT_EQ(send(17947).delay, base::Duration{});
    ASSERT_EQ(live.messagesInFlight(now).size(), 1u);
    const LiveMessage message = live.messagesInFlight(now).front();
    EXPECT_EQ(message.from, kLabNode);
    EXPECT_EQ(message.to, kOtherLabNode);
    EXPECT_EQ(message.kind, sim::MessageKind::Ping);
    EXPECT_EQ(message.arrival, now + kMinDisplayTime);
    EXPECT_TRUE(live.messagesInFlight(now + kMinDisplayTime).empty());
}

TEST_F(LiveNetworkTest, DelayedPacketIsDisplayedForItsDelay) {
    sim::Link slow = perfectLink();
    slow.latency = sim::Latency::constant(milliseconds(900));
    network().setPairLink(kLabNode, kOtherLabNode, slow);
    EXPECT_EQ(send(17947).delay, milliseconds(900));
    EXPECT_EQ(live.messagesInFlight(now).front().arrival, now + milliseconds(900));
}

TEST_F(LiveNetworkTest, MtuDropsLargePacketsAndBlocksLargeSegments) {
    sim::Link narrow = perfectLink();
    narrow.mtu = 576;
    network().setHostLink(kSerf, narrow);
    EXPECT_FALSE(send(7950).lost);
    EXPECT_TRUE(gate->filterOutgoing(now, loopback(7950), base::Bytes(600)).lost);
    const net::StreamPeerId serf = gate->identifyPeer(loopback(7950), /*dialed=*/true);
    EXPECT_TRUE(gate->segmentDelay(now, serf, /*isOutgoing=*/true, 100));
    EXPECT_FALSE(gate->segmentDelay(now, serf, /*isOutgoing=*/true, 600));
}

TEST_F(LiveNetworkTest, RateLimitDelaysAndThenDropsPackets) {
    sim::Link slow = perfectLink();
    slow.rateLimit = 100;
    network().setHostLink(kSerf, slow);
    EXPECT_EQ(send(7950).delay, milliseconds(300));
    EXPECT_EQ(send(7950).delay, milliseconds(600));
    EXPECT_TRUE(send(7950).lost);
}

TEST_F(LiveNetworkTest, CutIsOneWay) {
    network().cut(kLabNode, kSerf);
    EXPECT_TRUE(send(7950).lost);
    EXPECT_FALSE(receive(7950).lost);
    EXPECT_EQ(live.traffic().datagramsLost, 1u);
    EXPECT_EQ(live.traffic().datagrams, 2u);
    network().healAll();
    network().cut(kSerf, kLabNode);
    EXPECT_FALSE(send(7950).lost);
    EXPECT_TRUE(receive(7950).lost);
}

TEST_F(LiveNetworkTest, LabPacketsAreEvaluatedAtSender) {
    network().cut(kOtherLabNode, kLabNode);
    EXPECT_FALSE(receive(17947).lost) << "the packet was already evaluated at the sender";
    EXPECT_EQ(live.traffic().datagrams, 0u);
}

TEST_F(LiveNetworkTest, UnknownPeersPassAndAreNotDisplayed) {
    network().setDefaultLink([] {
        sim::Link dead = perfectLink();
        dead.loss = 1;
        return dead;
    }());
    EXPECT_FALSE(send(9999).lost);
    EXPECT_TRUE(live.messagesInFlight(now).empty());
    EXPECT_TRUE(send(7950).lost);
}

TEST_F(LiveNetworkTest, IdentifiesExternalNodeByPort) {
    EXPECT_EQ(live.findHostByAddress({base::IpAddress::v4(172, 17, 0, 2), 7950}), kSerf);
    EXPECT_EQ(live.findHostByAddress({base::IpAddress::v4(172, 17, 0, 2), 17946}), sim::kNoHost);
}

TEST_F(LiveNetworkTest, TcpNeedsBothDirections) {
    const net::StreamPeerId serf = gate->identifyPeer(loopback(7950), /*dialed=*/true);
    EXPECT_TRUE(gate->segmentDelay(now, serf, /*isOutgoing=*/true, 10));
    network().cut(kSerf, kLabNode);
    EXPECT_FALSE(gate->segmentDelay(now, serf, /*isOutgoing=*/true, 10));
    EXPECT_FALSE(gate->segmentDelay(now, serf, /*isOutgoing=*/false, 10));
}

TEST_F(LiveNetworkTest, IdentifiesCallerByIpAddress) {
    const net::StreamPeerId caller = gate->identifyPeer(loopback(50123), /*dialed=*/false);
    EXPECT_TRUE(gate->segmentDelay(now, caller, /*isOutgoing=*/true, 10));
    network().cut(kLabNode, kSerf);
    EXPECT_FALSE(gate->segmentDelay(now, caller, /*isOutgoing=*/true, 10));
    // If two external nodes share an IP address, an inbound connection may come from either one.
    network().healAll();
    live.attach(kGo, loopback(7951), /*external=*/true);
    const net::StreamPeerId either = gate->identifyPeer(loopback(50124), /*dialed=*/false);
    EXPECT_TRUE(gate->segmentDelay(now, either, /*isOutgoing=*/true, 10));
    network().cut(kLabNode, kGo);
    EXPECT_FALSE(gate->segmentDelay(now, either, /*isOutgoing=*/true, 10));
}

TEST_F(LiveNetworkTest, CallerMayUseDifferentLocalAddress) {
    const net::StreamPeerId caller =
        gate->identifyPeer({base::IpAddress::v4(127, 0, 0, 9), 50123}, /*dialed=*/false);
    network().cut(kLabNode, kSerf);
    EXPECT_FALSE(gate->segmentDelay(now, caller, /*isOutgoing=*/true, 10));
}

TEST_F(LiveNetworkTest, IsolationCoversAllSocketsOfNode) {
    EXPECT_FALSE(receive(50123).lost);
    network().partition({{kSerf}});
    EXPECT_TRUE(receive(50123).lost) << "the node's poller uses a separate port";
    EXPECT_TRUE(send(50123).lost);
    EXPECT_TRUE(live.messagesInFlight(now).empty());
    EXPECT_FALSE(send(17947).lost);
    network().healAll();
    EXPECT_FALSE(receive(50123).lost);
}

class LiveNetworkOnLan : public LiveNetworkTest {
protected:
    static base::Endpoint lanAddress(std::uint8_t number, std::uint16_t port = 7946) {
        return {base::IpAddress::v4(10, 0, 0, number), port};
    }
    LiveNetworkOnLan() {
        live.attach(kLabNode, lanAddress(1), /*external=*/false);
        live.attach(kOtherLabNode, lanAddress(1, 7947), /*external=*/false);
        live.attach(kSerf, lanAddress(2), /*external=*/true);
        live.attach(kGo, lanAddress(3), /*external=*/true);
    }
    bool receivesFrom(const base::Endpoint& from) {
        return !gate->filterIncoming(now, from, ping).lost;
    }
    bool isServed(const base::Endpoint& from) {
        const net::StreamPeerId caller = gate->identifyPeer(from, /*dialed=*/false);
        return gate->segmentDelay(now, caller, /*isOutgoing=*/false, 10).has_value();
    }
};

TEST_F(LiveNetworkOnLan, IsolationAffectsOnlyOneHost) {
    network().partition({{kSerf}});
    for (const std::uint16_t port : {7946, 50123}) {
        EXPECT_FALSE(receivesFrom(lanAddress(2, port))) << port;
        EXPECT_FALSE(isServed(lanAddress(2, port))) << port;
        EXPECT_TRUE(receivesFrom(lanAddress(3, port))) << port;
        EXPECT_TRUE(isServed(lanAddress(3, port))) << port;
    }
    EXPECT_TRUE(isServed(lanAddress(4, 50123))) << "a new host must be served";
}

TEST_F(LiveNetworkOnLan, DoesNotIdentifyNewHostByPort) {
    EXPECT_EQ(live.findHostByAddress(lanAddress(4)), sim::kNoHost);
}

TEST_F(LiveNetworkOnLan, ColocatedNodeStillPassesOnAdvertisedPort) {
    live.attach(5, lanAddress(2, 7950), /*external=*/true);
    network().partition({{kSerf}});
    EXPECT_FALSE(receivesFrom(lanAddress(2, 50123)));
    EXPECT_FALSE(isServed(lanAddress(2, 50123)));
    EXPECT_TRUE(receivesFrom(lanAddress(2, 7950)));
}

TEST_F(LiveNetworkTest, LabConnectionsAreEvaluatedAtCaller) {
    dialedByLabNode = true;
    network().partition({{kLabNode}});
    const net::StreamPeerId labNode = gate->identifyPeer(loopback(50125), /*dialed=*/false);
    EXPECT_TRUE(gate->segmentDelay(now, labNode, /*isOutgoing=*/true, 10));
    EXPECT_TRUE(live.messagesInFlight(now).empty());
}

TEST_F(LiveNetworkTest, MovedHostReleasesOldAddress) {
    live.attach(kOtherLabNode, loopback(17999), /*external=*/false);
    EXPECT_EQ(live.findHostByAddress(loopback(17999)), kOtherLabNode);
    EXPECT_EQ(live.findHostByAddress(loopback(17947)), sim::kNoHost);
}

TEST_F(LiveNetworkTest, RemovedMessageIsNotDisplayed) {
    const std::uint64_t serial = send(17947).ticket;
    ASSERT_NE(live.findMessage(serial), nullptr);
    live.removeMessage(serial);
    EXPECT_EQ(live.findMessage(serial), nullptr);
}

}  // namespace
}  // namespace swimscope::session
