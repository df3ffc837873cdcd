#include "engine/node/swim/node.h"

#include <gtest/gtest.h>

#include "tests/support/virtual_network.h"

namespace swimscope::swim {
namespace {

using namespace std::chrono_literals;
using test::Host;
using test::HostConfig;
using test::VirtualNetwork;

HostConfig makeConfig(std::string name) {
    HostConfig config;
    config.name = std::move(name);
    return config;
}

TEST(Node, StartsAsOnlyAliveMember) {
    VirtualNetwork network;
    Host& a = network.add(makeConfig("a"));
    ASSERT_EQ(a.all<NodeJoined>().size(), 1u);
    EXPECT_EQ(a.all<NodeJoined>().front().member.name(), "a");
    EXPECT_EQ(a.node->liveCount(), 1u);
    EXPECT_EQ(a.node->find("a")->incarnation, 1u);
    EXPECT_FALSE(a.node->find("b"));
}

TEST(Node, SendsNothingWithoutPeers) {
    VirtualNetwork network;
    Host& a = network.add(makeConfig("a"));
    network.run(10s);
    const auto next = a.node->deadline();
    ASSERT_TRUE(next);
    // No gossip round is scheduled without peers.
    EXPECT_GT(*next, network.now());
    EXPECT_EQ(a.node->counters().packetsOut, 0u);
}

TEST(Node, EarlyAndRepeatedExpireIsHarmless) {
    VirtualNetwork network;
    Host& a = network.add(makeConfig("a"));
    for (int i = 0; i < 100; ++i) {
        a.node->expire(network.now());
    }
    EXPECT_EQ(a.node->liveCount(), 1u);
}

TEST(Node, IgnoresInputBeforeStart) {
    test::FakeDelegate delegate;
    Options options;
    options.name = "a";
    options.advertise = {base::IpAddress::v4(10, 0, 0, 1), 7946};
    Node node(options, {}, delegate, 1);
    const base::Bytes bytes{0, 1, 2};
    node.datagram(base::Instant(1s), options.advertise, bytes);
    node.expire(base::Instant(2s));
    EXPECT_EQ(node.deadline(), std::nullopt);
    std::vector<io::Action> actions;
    node.takeActions(actions);
    EXPECT_TRUE(actions.empty());
}

TEST(Node, TruncatesAndReportsOversizedMetadata) {
    VirtualNetwork network;
    HostConfig big = makeConfig("a");
    big.meta = std::string(600, 'm');
    Host& a = network.add(big);
    EXPECT_EQ(a.node->find("a")->identity->meta().size(), 512u);
    EXPECT_TRUE(a.hasEvent<PeerInputRejected>());
}

TEST(Node, SameSeedGivesIdenticalTraffic) {
    const auto run = [] {
        VirtualNetwork network;
        std::string trace;
        network.onPacket = [&](const auto& from, const auto& to, base::BytesView bytes) {
            trace += from.toString() + ">" + to.toString() + " " + base::toHex(bytes) + "\n";
        };
        std::vector<Host*> hosts;
        for (int i = 0; i < 4; ++i) {
            HostConfig one = makeConfig("n" + std::to_string(i));
            one.keys = {base::Bytes(16, 7)};
            hosts.push_back(&network.add(one));
        }
        for (int i = 1; i < 4; ++i) {
            network.join(*hosts[i], *hosts[0]);
        }
        network.run(5s);
        network.kill(*hosts[3]);
        network.run(20s);
        return trace;
    };
    const std::string once = run();
    EXPECT_GT(once.size(), 1000u);
    EXPECT_EQ(once, run());
}

TEST(Cluster, TenNodesConverge) {
    VirtualNetwork network;
    std::vector<Host*> hosts;
    for (int i = 0; i < 10; ++i) {
        hosts.push_back(&network.add(makeConfig("n" + std::to_string(i))));
    }
    for (int i = 1; i < 10; ++i) {
        network.join(*hosts[i], *hosts[i - 1]);
    }
    EXPECT_TRUE(network.runUntil([&] { return network.converged(10); }, 60s));
    network.run(60s);
    EXPECT_TRUE(network.converged(10));
    for (const Host* host : hosts) {
        EXPECT_FALSE(host->hasEvent<NodeSuspected>());
        EXPECT_FALSE(host->hasEvent<ProbeFailed>());
    }
}

TEST(Cluster, TenNodesToleratePacketLoss) {
    VirtualNetwork network;
    network.lossPercent = 10;
    std::vector<Host*> hosts;
    for (int i = 0; i < 10; ++i) {
        hosts.push_back(&network.add(makeConfig("n" + std::to_string(i))));
    }
    for (int i = 1; i < 10; ++i) {
        network.join(*hosts[i], *hosts[0]);
    }
    EXPECT_TRUE(network.runUntil([&] { return network.converged(10); }, 60s));
    network.run(120s);
    EXPECT_TRUE(network.converged(10));
    for (const Host* host : hosts) {
        EXPECT_FALSE(host->hasEvent<NodeDied>());
    }
}

TEST(Cluster, AllSurvivorsDetectMultipleFailures) {
    VirtualNetwork network;
    std::vector<Host*> hosts;
    for (int i = 0; i < 10; ++i) {
        hosts.push_back(&network.add(makeConfig("n" + std::to_string(i))));
    }
    for (int i = 1; i < 10; ++i) {
        network.join(*hosts[i], *hosts[0]);
    }
    ASSERT_TRUE(network.runUntil([&] { return network.converged(10); }, 30s));
    for (int i = 0; i < 3; ++i) {
        network.kill(*hosts[i]);
    }
    EXPECT_TRUE(network.runUntil([&] { return network.converged(7); }, 120s));
    // No live node was declared dead.
    for (int i = 3; i < 10; ++i) {
        for (const auto& death : hosts[i]->all<NodeDied>()) {
            EXPECT_LT(death.member.name(), "n3");
        }
    }
}

}  // namespace
}  // namespace swimscope::swim
