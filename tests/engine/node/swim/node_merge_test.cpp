#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

/// Disables all periodic traffic, so that a test sees only the exchange it starts.
HostConfig passiveConfig(std::string name) {
    HostConfig config = namedConfig(std::move(name));
    config.options.probeInterval = {};
    config.options.gossipInterval = {};
    config.options.pushPullInterval = {};
    return config;
}

TEST(PushPull, ExchangesUserStateBothWays) {
    VirtualNetwork network;
    Host& a = network.add(passiveConfig("a"));
    Host& b = network.add(passiveConfig("b"));
    a.delegate.state = base::Bytes{1};
    b.delegate.state = base::Bytes{2};
    network.join(b, a);
    network.run(1s);
    ASSERT_EQ(a.delegate.merged.size(), 1u);
    EXPECT_EQ(a.delegate.merged[0], (std::pair{base::Bytes{2}, true}));
    ASSERT_EQ(b.delegate.merged.size(), 1u);
    EXPECT_EQ(b.delegate.merged[0], (std::pair{base::Bytes{1}, true}));
}

TEST(PushPull, PeriodicSyncRepairsMissedGossip) {
    HostConfig config;
    config.options.probeInterval = {};
    TestCluster pair(2, config);
    pair.network.lossPercent = 100;
    pair.network.inject(pair.a(), kExternalAddress,
                        wire::encoded(wire::Alive{1,
                                                  "x",
                                                  base::IpAddress::v4(10, 3, 3, 3).bytes(),
                                                  7946,
                                                  {},
                                                  base::Bytes{1, 5, 2, 0, 255, 0}}));
    EXPECT_TRUE(pair.runUntil([&] { return pair.b().node->find("x").has_value(); }, 40s));
}

TEST(PushPull, MergeVetoAppliesNothing) {
    VirtualNetwork network;
    HostConfig config = passiveConfig("a");
    config.options.vetoMerge = [](auto) { return "merge vetoed"; };
    Host& a = network.add(config);
    Host& b = network.add(passiveConfig("b"));
    network.join(b, a);
    network.run(500ms);
    EXPECT_FALSE(a.node->find("b"));
    ASSERT_TRUE(a.hasEvent<PeerInputRejected>());
    EXPECT_NE(a.all<PeerInputRejected>().front().reason.find("merge vetoed"), std::string::npos);
}

TEST(PushPull, MergeVetoAppliesOnlyToJoins) {
    for (const bool join : {false, true}) {
        VirtualNetwork network;
        HostConfig config = passiveConfig("a");
        config.options.vetoMerge = [](auto) { return "merge vetoed"; };
        Host& a = network.add(config);
        network.exchange(a, kExternalAddress, wire::encodePushPull(join, {}, base::Bytes{1}));
        EXPECT_EQ(a.delegate.merged.empty(), join);
    }
}

TEST(PushPull, AliveVetoAppliesDuringMerge) {
    VirtualNetwork network;
    HostConfig config = passiveConfig("a");
    config.options.vetoAlive = [](const PeerInfo&) { return "wrong datacenter"; };
    Host& a = network.add(config);
    Host& b = network.add(passiveConfig("b"));
    network.join(b, a);
    network.run(1s);
    EXPECT_EQ(a.stateOf("b"), std::nullopt);
    EXPECT_EQ(b.stateOf("a"), State::Alive);
}

TEST(PushPull, BothSidesRejectIncompatibleVersions) {
    VirtualNetwork network;
    HostConfig serf = namedConfig("a");
    serf.options.versions = {1, 5, 2, 2, 5, 5};
    HostConfig plain = namedConfig("b");
    plain.options.versions = {1, 5, 2, 0, 0, 0};
    Host& a = network.add(serf);
    Host& b = network.add(plain);
    const auto id = network.join(b, a);
    network.run(2s);
    ASSERT_TRUE(b.result(id));
    EXPECT_FALSE(b.result(id)->ok);
    EXPECT_NE(b.result(id)->text.find("is incompatible: [2, 0]"), std::string::npos);
    EXPECT_FALSE(a.node->find("b"));
    EXPECT_FALSE(b.node->find("a"));
}

TEST(PushPull, FirstSyncWaitsFullIntervalAfterStagger) {
    VirtualNetwork network;
    HostConfig config = passiveConfig("a");
    config.options.pushPullInterval = 15s;
    Host& a = network.add(config);
    Host& b = network.add(passiveConfig("b"));
    network.join(b, a);
    network.run(15s);
    const auto periodic = [&] { return a.all<PushPullDone>().size() == 2; };
    EXPECT_FALSE(periodic());
    EXPECT_TRUE(network.runUntil(periodic, 16s));
}

TEST(PushPull, IntervalScalesWithClusterSize) {
    for (const auto& [nodes, syncs] : {std::pair{32, 12u}, {33, 6u}, {65, 4u}}) {
        VirtualNetwork network;
        HostConfig config = passiveConfig("a");
        config.options.pushPullInterval = 10s;
        Host& a = network.add(config);
        for (int i = 1; i < nodes; ++i) {
            network.join(network.add(passiveConfig(std::to_string(i))), a);
        }
        network.run(1min);
        const auto before = a.node->counters().streamsOut;
        network.run(2min);
        EXPECT_EQ(a.node->counters().streamsOut - before, syncs) << nodes << " nodes";
    }
}

TEST(PushPull, PeriodicSyncsDoNotOverlap) {
    VirtualNetwork network;
    HostConfig config = passiveConfig("a");
    config.options.pushPullInterval = 1s;
    config.options.tcpTimeout = 1min;
    Host& a = network.add(config);
    Host& b = network.add(passiveConfig("b"));
    network.join(b, a);
    network.run(500ms);
    network.freeze(b);
    network.run(30s);
    EXPECT_EQ(a.node->counters().streamsOut, 1u);
    network.thaw(b);
    network.run(2s);
    EXPECT_GT(a.node->counters().streamsOut, 1u);
}

TEST(PushPull, RemoteDeadStateStartsSuspicion) {
    TestCluster pair(2);
    const auto vsn = Versions{1, 5, 2, 0, 255, 0}.bytes();
    wire::PushNodeState node;
    node.name = "b";
    node.addr = pair.b().address.ip.bytes();
    node.port = pair.b().address.port;
    node.incarnation = 1;
    node.state = 2;
    node.vsn = vsn;
    pair.network.exchange(pair.a(), kExternalAddress,
                          wire::encodePushPull(false, std::span(&node, 1), {}));
    EXPECT_EQ(pair.a().stateOf("b"), State::Suspect);
    EXPECT_EQ(pair.a().all<NodeSuspected>().back().from, "a");
    EXPECT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Alive; }));
}

TEST(Restart, SameNameAndAddressRejoinsByRefuting) {
    for (const bool cleanly : {true, false}) {
        TestCluster group(3);
        const HostConfig again = [&] {
            HostConfig config = namedConfig("b");
            config.address = group.b().address;
            config.meta = "second life";
            return config;
        }();
        if (cleanly) {
            group.await(group.b(), group.network.submit(group.b(), Leave{}));
        }
        group.network.kill(group.b());
        if (!cleanly) {
            ASSERT_TRUE(group.runUntil([&] { return group.a().stateOf("b") == State::Dead; }, 60s));
        }
        Host& second = group.network.add(again);
        group.network.join(second, group.a());
        EXPECT_TRUE(group.runUntil(
            [&] {
                const auto b = group.a().node->find("b");
                return b && b->state == State::Alive &&
                       base::asText(b->identity->meta()) == "second life";
            },
            2s))
            << cleanly;
        ASSERT_TRUE(second.hasEvent<SelfRefuted>());
        // `suspectedBy` is empty because the node refuted a stale record, not a suspicion.
        EXPECT_EQ(second.all<SelfRefuted>().front().suspectedBy, "") << cleanly;
        EXPECT_FALSE(second.hasEvent<NameTaken>());
    }
}

TEST(Restart, NewPortReclaimsNameAfterLeave) {
    TestCluster pair(2);
    pair.await(pair.b(), pair.network.submit(pair.b(), Leave{}));
    pair.network.kill(pair.b());
    HostConfig moved = namedConfig("b");
    moved.address = base::Endpoint{pair.b().address.ip, 7999};
    Host& second = pair.network.add(moved);
    pair.network.join(second, pair.a());
    EXPECT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Alive; }, 10s));
    EXPECT_EQ(pair.a().node->find("b")->identity->address().port, 7999);
    EXPECT_FALSE(second.hasEvent<NameTaken>());
    pair.await(second, pair.network.submit(second, Leave{}));
    EXPECT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Left; }, 10s));
}

TEST(Restart, NewPortConflictsUntilNameIsReaped) {
    TestCluster pair(2);
    pair.network.kill(pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Dead; }, 60s));
    HostConfig moved = namedConfig("b");
    moved.address = base::Endpoint{pair.b().address.ip, 7999};
    Host& second = pair.network.add(moved);
    pair.network.join(second, pair.a());
    ASSERT_TRUE(pair.runUntil([&] { return second.hasEvent<NameTaken>(); }));
    EXPECT_EQ(second.all<NameTaken>().front().holder, pair.b().address);
    EXPECT_TRUE(pair.a().hasEvent<NodeNameConflict>());
    EXPECT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Alive; }, 120s));
    EXPECT_EQ(pair.a().node->find("b")->identity->address().port, 7999);
}

}  // namespace
}  // namespace swimscope::swim
