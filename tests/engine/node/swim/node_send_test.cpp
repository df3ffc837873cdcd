#include <gtest/gtest.h>

#include "engine/node/swim/limits.h"
#include "engine/node/wire/limits.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

TEST(Gossip, BroadcastRespectsRetransmitLimit) {
    TestCluster group(6);
    ASSERT_TRUE(group.converged);
    group.network.submit(group.a(), Broadcast{base::toBytes(std::string_view("news"))});
    group.network.run(10s);
    // With six nodes, the Local preset transmits a broadcast twice, to random peers. The peers do
    // not relay it.
    std::size_t receivers = 0;
    for (std::size_t i = 1; i < group.hosts.size(); ++i) {
        receivers += group.hosts[i]->hasEvent<MessageReceived>() ? 1 : 0;
    }
    EXPECT_GE(receivers, 1u);
    EXPECT_LE(receivers, 2u);
}

TEST(Gossip, SuspectPeerIsARecipientOfABroadcast) {
    HostConfig config;
    config.options.suspicionMult = 100;
    TestCluster pair(2, config);
    pair.network.freeze(pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Suspect; }));
    const CommandId id =
        pair.network.submit(pair.a(), Broadcast{base::toBytes(std::string_view("news"))});
    const std::optional<CommandResult> result = pair.await(pair.a(), id);
    ASSERT_EQ(pair.a().stateOf("b"), State::Suspect);
    ASSERT_TRUE(result.value().coverage);
    EXPECT_EQ(result->coverage->peers, 1u);
    EXPECT_EQ(result->coverage->sentTo, 1u);
}

TEST(Gossip, CompressionIsOptional) {
    const auto sizeOf = [](bool compression) {
        HostConfig config;
        config.options.enableCompression = compression;
        config.options.probeInterval = {};
        TestCluster pair(2, config);
        std::size_t size = 0;
        pair.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
            size = std::max(size, bytes.size());
        };
        pair.network.submit(pair.a(), SendBestEffort{"b", base::Bytes(1000, 'x')});
        pair.network.run(1s);
        return size;
    };
    EXPECT_LT(sizeOf(true), 200u);
    EXPECT_GT(sizeOf(false), 1000u);
}

TEST(Gossip, CountsNonEmptyRounds) {
    TestCluster pair(2);
    pair.network.run(30s);
    const auto before = pair.a().node->counters().gossipRounds;
    pair.network.submit(pair.a(), Broadcast{base::Bytes{1}});
    pair.network.run(10s);
    // The Local preset transmits a broadcast twice. With only one peer, that takes two gossip
    // rounds.
    EXPECT_EQ(pair.a().node->counters().gossipRounds - before, 2u);
}

TEST(Gossip, IsIdleWhileQueueIsEmpty) {
    TestCluster pair(2);
    pair.network.run(30s);
    ASSERT_EQ(pair.a().node->counters().queued, 0u);
    const auto before = pair.a().node->counters().packetsOut;
    pair.network.run(10s);
    // With nothing to gossip, ten seconds produce only about ten pings and ten acks.
    EXPECT_LE(pair.a().node->counters().packetsOut - before, 22u);
}

TEST(Gossip, PiggybacksDelegateBroadcasts) {
    TestCluster pair(2);
    pair.network.run(10s);
    pair.a().delegate.pending = {base::toBytes(std::string_view("one")),
                                 base::toBytes(std::string_view("two"))};
    EXPECT_TRUE(pair.runUntil([&] { return pair.b().all<MessageReceived>().size() >= 2; }, 2s));
    EXPECT_TRUE(pair.a().delegate.pending.empty());
}

TEST(Gossip, DelegateNeedsToOverrideOnlyBroadcasts) {
    struct Announcer : Delegate {
        void broadcasts(std::size_t, std::size_t, std::vector<base::Bytes>& out) override {
            out.push_back(base::toBytes(std::string_view("announcement")));
        }
    } delegate;
    Options options;
    options.name = "a";
    options.advertise = *base::Endpoint::parse("10.0.0.1:7946");
    options.enableCompression = false;
    Node node(options, {}, delegate, /*seed=*/1);
    node.start({});
    node.submitCommand({}, 1, SendPing{"b", *base::Endpoint::parse("10.0.0.2:7946")});
    std::vector<io::Action> actions;
    node.takeActions(actions);
    ASSERT_EQ(actions.size(), 1u);
    EXPECT_TRUE(
        base::asText(std::get<io::SendDatagram>(actions[0]).bytes).ends_with("announcement"));
}

TEST(Gossip, GossipsToDeadNodesForLimitedTime) {
    TestCluster pair(2);
    std::size_t toB = 0;
    pair.network.kill(pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().stateOf("b") == State::Dead; }));
    pair.network.onPacket = [&](const auto&, const base::Endpoint& to, base::BytesView) {
        toB += to == pair.b().address ? 1u : 0u;
    };
    pair.network.submit(pair.a(), UpdateNode{});
    pair.network.run(2s);
    EXPECT_GT(toB, 0u);
    pair.network.run(60s);
    toB = 0;
    pair.network.submit(pair.a(), UpdateNode{});
    pair.network.run(5s);
    EXPECT_EQ(toB, 0u);
}

TEST(Gossip, LimitsTheBytesOfQueuedBroadcasts) {
    constexpr std::size_t kSize = 60'000;
    HostConfig config;
    config.options.udpBufferSize = kMaxUdpPayload;
    TestCluster pair(2, config);
    for (std::size_t i = 0; i < kMaxQueuedBytes / kSize + 10; ++i) {
        pair.network.submit(pair.a(), Broadcast{base::Bytes(kSize)});
    }
    EXPECT_EQ(pair.a().node->counters().queued, kMaxQueuedBytes / kSize);
}

TEST(Packets, RespectsUdpBufferSize) {
    HostConfig config;
    config.keys = {base::Bytes(32, 5)};
    config.label = "production";
    config.meta = std::string(300, 'm');
    std::size_t largest = 0;
    TestCluster group(8, config);
    ASSERT_TRUE(group.converged);
    group.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
        largest = std::max(largest, bytes.size());
    };
    for (Host* host : group.hosts) {
        host->delegate.meta.assign(400, static_cast<std::uint8_t>('q'));
        group.network.submit(*host, UpdateNode{});
    }
    group.network.run(20s);
    EXPECT_GT(largest, 100u);
    // A packet may exceed the 1400-byte UDP buffer size by the 5-byte checksum header, as in
    // memberlist.
    EXPECT_LE(largest, 1405u);
}

TEST(Packets, FullPacketsRespectUdpBufferSize) {
    HostConfig plain;
    // Compression would hide an overfull packet.
    plain.options.enableCompression = false;
    HostConfig secured = plain;
    secured.keys = {base::Bytes(32, 5)};
    secured.label = "production";
    for (const HostConfig& config : {plain, secured}) {
        TestCluster pair(2, config);
        std::size_t largest = 0;
        pair.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
            largest = std::max(largest, bytes.size());
        };
        // Both queues have a backlog for every ping, ack and gossip packet.
        pair.a().delegate.pending.assign(1000, base::Bytes(10));
        for (int i = 0; i < 100; ++i) {
            pair.network.submit(pair.a(), Broadcast{base::Bytes(500)});
        }
        pair.network.run(2s);
        EXPECT_GT(largest, config.options.udpBufferSize - 20);
        EXPECT_LE(largest, config.options.udpBufferSize + wire::kCrcHeader);
    }
}

TEST(Packets, MessageAtPayloadLimitFillsLabeledPacket) {
    HostConfig plain;
    // Compression would hide an overfull packet.
    plain.options.enableCompression = false;
    plain.label = "production";
    HostConfig encrypted = plain;
    encrypted.keys = {base::Bytes(32, 5)};
    for (const HostConfig& config : {plain, encrypted}) {
        TestCluster pair(2, config);
        std::size_t largest = 0;
        pair.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
            largest = std::max(largest, bytes.size());
        };
        const PayloadLimits limits = pair.a().node->payloadLimits();
        pair.network.submit(pair.a(), SendBestEffort{"b", base::Bytes(limits.bestEffort)});
        pair.network.run(1s);
        EXPECT_EQ(largest, config.options.udpBufferSize);
        pair.network.submit(pair.a(), SendBestEffort{"b", base::Bytes(limits.datagram)});
        pair.network.run(1s);
        EXPECT_EQ(largest, kMaxUdpPayload);
    }
}

TEST(Packets, AddsChecksumOnlyForSupportingPeers) {
    for (const std::uint8_t pMax : {std::uint8_t{4}, std::uint8_t{5}}) {
        HostConfig config;
        config.options.versions.pMax = pMax;
        config.options.enableCompression = false;
        TestCluster pair(2, config);
        bool checksum = false;
        pair.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
            checksum = checksum || bytes[0] == 12;
        };
        pair.network.submit(pair.a(), SendBestEffort{"b", base::Bytes{1}});
        pair.network.run(1s);
        EXPECT_EQ(checksum, pMax == 5);
        EXPECT_TRUE(pair.b().hasEvent<MessageReceived>());
    }
}

}  // namespace
}  // namespace swimscope::swim
