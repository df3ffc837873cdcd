#include "engine/simulator/sim/network/network.h"

#include <functional>
#include <map>
#include <string>

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

TEST(Network, FindsHostsByAddress) {
    Network network{Link{}};
    const auto customAddress = *base::Endpoint::parse("192.168.0.1:80");
    network.attach(1, makeSimAddress(1));
    network.attach(2, makeSimAddress(70'000));
    network.attach(3, customAddress);
    EXPECT_EQ(network.hostAt(makeSimAddress(1)), 1u);
    EXPECT_EQ(network.hostAt(makeSimAddress(70'000)), 2u);
    EXPECT_EQ(network.hostAt(customAddress), 3u);
    EXPECT_EQ(network.hostAt(makeSimAddress(2)), kNoHost);
    network.detach(makeSimAddress(1));
    network.detach(customAddress);
    EXPECT_EQ(network.hostAt(makeSimAddress(1)), kNoHost);
    EXPECT_EQ(network.hostAt(customAddress), kNoHost);
}

TEST(Network, MapsNumberToAddress) {
    EXPECT_EQ(makeSimAddress(0x010203).toString(), "10.1.2.3:7946");
}

TEST(Network, CutIsOneWayUntilHealed) {
    Network network{Link{}};
    network.cut(1, 2);
    EXPECT_FALSE(network.canReach(1, 2));
    EXPECT_TRUE(network.canReach(2, 1));
    network.restoreLink(1, 2);
    EXPECT_TRUE(network.canReach(1, 2));
}

TEST(Network, PartitionSeparatesGroups) {
    Network network{Link{}};
    network.partition({{1, 2}, {3}});
    EXPECT_TRUE(network.canReach(1, 2));
    EXPECT_FALSE(network.canReach(1, 3));
    EXPECT_FALSE(network.canReach(3, 4));
    EXPECT_TRUE(network.canReach(4, 5));
    network.healAll();
    EXPECT_TRUE(network.canReach(1, 3));
}

TEST(Network, HealingEndsEveryKindOfFault) {
    Network network{Link{}};
    const auto passesAllTraffic = [&network] {
        return !network.isSendRejected(1) && network.canReach(1, 2, Transport::Datagram) &&
               network.canReach(1, 2, Transport::Stream);
    };
    const std::map<std::string, std::function<void()>> faults{
        {"cut", [&] { network.cut(1, 2); }},
        {"partition", [&] { network.partition({{1}, {2}}); }},
        {"blocked pair", [&] { network.block(Transport::Datagram, 1, 2, true); }},
        {"blocked host", [&] { network.block(Transport::Stream, 2, kNoHost, true); }},
        {"blocked transport", [&] { network.block(Transport::Datagram, kNoHost, kNoHost, true); }},
        {"rejected sender", [&] { network.setSendRejected(1, true); }},
    };
    for (const auto& [name, applyFault] : faults) {
        applyFault();
        ASSERT_FALSE(passesAllTraffic()) << name;
        network.healAll();
        ASSERT_TRUE(passesAllTraffic()) << name;
        EXPECT_TRUE(network.isFullyConnected()) << name;
    }
}

TEST(Network, MostSpecificLinkApplies) {
    Link far;
    far.latency = Latency::constant(100ms);
    Link farther;
    farther.latency = Latency::constant(200ms);
    Link near;
    near.latency = Latency::constant(1ms);
    Network network{near};
    EXPECT_EQ(network.link(1, 2), near);
    network.setHostLink(1, far);
    EXPECT_EQ(network.link(1, 2), far);
    EXPECT_EQ(network.link(2, 1), far);
    network.setHostLink(2, farther);
    EXPECT_EQ(network.link(1, 2), farther);
    network.setPairLink(1, 2, near);
    EXPECT_EQ(network.link(1, 2), near);
    EXPECT_EQ(network.link(2, 1), farther);
    network.resetLinks();
    EXPECT_EQ(network.link(1, 2), near);
}

}  // namespace
}  // namespace swimscope::sim
