#include <algorithm>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/common/io/contact_policy.h"
#include "engine/node/wire/message_codec.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

bool mentions(const std::optional<CommandResult>& result, std::string_view part) {
    return result && result->text.find(part) != std::string::npos;
}

TEST(Leaving, PeersMarkNodeAsLeft) {
    TestCluster group(3);
    const auto result = group.await(group.b(), group.network.submit(group.b(), Leave{}));
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok) << result->text;
    EXPECT_TRUE(group.b().node->hasLeft());
    EXPECT_TRUE(group.runUntil([&] {
        return group.a().stateOf("b") == State::Left && group.c().stateOf("b") == State::Left;
    }));
    EXPECT_FALSE(group.a().hasEvent<NodeDied>());
    EXPECT_EQ(group.b().all<NodeLeft>().size(), 1u);
}

TEST(Leaving, SilentLeaveNotifiesNoPeer) {
    TestCluster pair(2);
    const CommandId id = pair.network.submit(pair.b(), Leave{.pushPulls = 3, .silent = true});
    EXPECT_EQ(pair.b().result(id).value().text,
              "No leave message sent: the cluster does not list the local node");
    EXPECT_TRUE(pair.b().node->hasLeft());
    pair.network.run(1min);
    EXPECT_FALSE(pair.a().hasEvent<NodeLeft>());
}

TEST(Leaving, UsesPushPullWhenUdpIsBlocked) {
    HostConfig config;
    config.options.pushPullInterval = {};
    TestCluster pair(2, config);
    pair.network.cutDatagrams(pair.a(), pair.b());
    pair.network.submit(pair.b(), Leave{.pushPulls = 3});
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<NodeLeft>(); }));
    EXPECT_FALSE(pair.a().hasEvent<NodeDied>());
}

TEST(Leaving, SendsPushPullsToPriorityPeers) {
    HostConfig config;
    config.options.pushPullInterval = {};
    TestCluster pair(2, config);
    const Host& priority = pair.network.add(namedConfig("priority"));
    pair.a().log.clear();
    pair.network.submit(pair.b(), Leave{.pushPulls = 3, .priorityPeers = {priority.address}});
    pair.network.run(100ms);
    EXPECT_TRUE(priority.hasEvent<PushPullDone>());
    EXPECT_FALSE(pair.a().hasEvent<PushPullDone>());
}

TEST(Leaving, LastNodeLeavesImmediately) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    const auto id = network.submit(a, Leave{});
    ASSERT_TRUE(a.result(id));
    EXPECT_TRUE(a.result(id)->ok);
    const auto again = network.submit(a, Leave{});
    EXPECT_EQ(a.result(again)->text, "The local node has already left");
}

TEST(Leaving, TimesOutWithoutReachablePeers) {
    HostConfig config;
    config.options.gossipInterval = {};
    config.options.probeInterval = 100s;
    TestCluster pair(2, config);
    pair.network.kill(pair.b());
    const auto result = pair.await(pair.a(), pair.network.submit(pair.a(), Leave{2s}));
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_EQ(result->elapsed, 2s);
}

TEST(Updating, PropagatesMetadataToAllPeers) {
    TestCluster group(3);
    group.b().delegate.meta = base::toBytes(std::string_view("new"));
    const auto result = group.await(group.b(), group.network.submit(group.b(), UpdateNode{}));
    EXPECT_TRUE(result && result->ok);
    EXPECT_TRUE(group.runUntil(
        [&] { return group.a().hasEvent<NodeUpdated>() && group.c().hasEvent<NodeUpdated>(); }));
    EXPECT_EQ(base::asText(group.a().node->find("b")->identity->meta()), "new");
    EXPECT_TRUE(group.b().hasEvent<NodeUpdated>());
}

TEST(Sending, BestEffortIsUnconfirmed) {
    TestCluster pair(2);
    const auto result =
        pair.await(pair.a(), pair.network.submit(pair.a(), SendBestEffort{"b", base::Bytes{1, 2}}));
    EXPECT_TRUE(mentions(result, "unacknowledged"));
    pair.network.run(1s);
    EXPECT_EQ(pair.b().all<MessageReceived>().size(), 1u);
}

TEST(Sending, WarnsOnLargePacketAndRejectsOversized) {
    TestCluster pair(2);
    const auto send = [&](std::size_t length) {
        return pair.await(
            pair.a(), pair.network.submit(pair.a(), SendBestEffort{"b", base::Bytes(length, 7)}));
    };
    const auto large = send(20000);
    EXPECT_TRUE(large->ok);
    EXPECT_TRUE(mentions(large, "exceeds 1400 bytes"));
    const auto tooLarge = send(70000);
    EXPECT_FALSE(tooLarge->ok);
    EXPECT_TRUE(mentions(tooLarge, "65501"));
    pair.network.run(1s);
    EXPECT_EQ(pair.b().all<MessageReceived>().size(), 1u);
}

TEST(Sending, SendsToNonMemberAddress) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    network.submit(a, SendToAddress{b.address, base::Bytes{5}});
    network.run(1s);
    EXPECT_TRUE(b.hasEvent<MessageReceived>());
}

TEST(Sending, ContactPolicyAppliesTheAllowListToEveryDestination) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.contacts = std::make_shared<io::ContactPolicy>();
    config.options.allowed = *base::AllowList::parse(std::vector<std::string>{"10.0.0.0/8"});
    Host& a = network.add(config);
    const auto countPackets = [&](const base::IpAddress& ip) {
        const auto before = a.node->counters().packetsOut;
        network.submit(a, SendToAddress{{ip, 8125}, base::Bytes{5}});
        return a.node->counters().packetsOut - before;
    };
    EXPECT_EQ(countPackets(base::IpAddress::v4(10, 9, 9, 9)), 1u);
    EXPECT_EQ(countPackets(base::IpAddress::v4(192, 168, 0, 1)), 0u);
}

TEST(Sending, ContactPolicyAllowsTheLoopbackAddressOfAHostName) {
    VirtualNetwork network;
    HostConfig config = namedConfig("b");
    config.address = base::Endpoint{base::IpAddress::v4(127, 0, 0, 1), 7001};
    const Host& b = network.add(config);
    network.names["localhost"] = {b.address};
    config = namedConfig("a");
    config.options.contacts = std::make_shared<io::ContactPolicy>();
    Host& a = network.add(config);
    const CommandId unknown = network.join(a, b);
    network.run(1s);
    EXPECT_EQ(a.result(unknown).value().cause.code, base::ErrorCode::Rejected);
    EXPECT_EQ(b.node->counters().streamsIn, 0u);
    const CommandId resolved = network.submit(a, Join{{"localhost:7001"}});
    network.run(1s);
    EXPECT_EQ(a.result(resolved).value().text,
              "Joined through localhost:7001 (member list has 1 node)");
}

TEST(Sending, RejectsUnknownMember) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    EXPECT_TRUE(mentions(a.result(network.submit(a, SendBestEffort{"x", {}})), "Unknown node: x"));
    EXPECT_TRUE(mentions(a.result(network.submit(a, SendReliable{"x", {}})), "Unknown node: x"));
}

TEST(Sending, RejectsOversizedReliableMessage) {
    TestCluster pair(2);
    const base::Bytes huge((20u << 20) + 1, 0);
    const auto id = pair.network.submit(pair.a(), SendReliable{"b", huge});
    EXPECT_TRUE(mentions(pair.a().result(id), "20971520"));
}

TEST(Broadcasting, ReportsProgress) {
    TestCluster group(3);
    const auto id = group.network.submit(group.a(), Broadcast{base::Bytes{1, 2, 3}});
    const auto result = group.await(group.a(), id);
    ASSERT_TRUE(result);
    std::vector<std::string> texts;
    for (const auto& one : group.a().all<CommandResult>()) {
        if (one.id == id) {
            texts.push_back(one.text);
        }
    }
    ASSERT_EQ(texts.size(), 2u);
    EXPECT_EQ(texts[0], "Queued");
    EXPECT_TRUE(texts[1].starts_with("Broadcast"));
    group.network.run(1s);
    EXPECT_TRUE(group.b().hasEvent<MessageReceived>() || group.c().hasEvent<MessageReceived>());
}

/// Counts the members that received a message.
std::size_t countReceivers(TestCluster& group) {
    return static_cast<std::size_t>(
        std::count_if(group.hosts.begin(), group.hosts.end(),
                      [](Host* host) { return host->hasEvent<MessageReceived>(); }));
}

TEST(Broadcasting, ResultReportsRecipientCount) {
    using RelayedBy = Broadcast::RelayedBy;
    const std::pair<RelayedBy, const char*> cases[]{
        {RelayedBy::None, "depends on relaying by the application"},
        {RelayedBy::Swimscope, "relayed only by Swimscope nodes"},
        {RelayedBy::All, "relayed by the recipients"},
    };
    for (const auto& [relayedBy, expectedText] : cases) {
        TestCluster group(20);
        const auto result = group.await(
            group.a(), group.network.submit(group.a(), Broadcast{base::Bytes{1}, relayedBy}));
        ASSERT_TRUE(result && result->coverage);
        group.network.run(1s);
        EXPECT_EQ(result->coverage->peers, 19u);
        EXPECT_EQ(result->coverage->sentTo, countReceivers(group));
        EXPECT_LT(result->coverage->sentTo, 19u) << "the limit allows fewer packets";
        EXPECT_TRUE(mentions(result, expectedText)) << result->text;
        EXPECT_TRUE(result->ok);
    }
}

TEST(Broadcasting, ReachesOnlyPeerCompletely) {
    TestCluster pair(2);
    const auto result =
        pair.await(pair.a(), pair.network.submit(pair.a(), Broadcast{base::Bytes{1}}));
    ASSERT_TRUE(result && result->coverage);
    EXPECT_TRUE(result->ok);
    EXPECT_EQ(*result->coverage, (BroadcastCoverage{1, 1}));
    EXPECT_EQ(result->text, "Broadcast (unacknowledged, may arrive more than once)");
}

TEST(Broadcasting, RejectsOversizedPayloadWithLimit) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.keys = {base::Bytes(16, 1)};
    config.label = "blue";
    Host& a = network.add(config);
    // The largest payload is 1360 bytes: 1400 - 2 (compound header) - 6 (label) - 29 (encryption) -
    // 2 (part length) - 1 (type).
    const auto fits = network.submit(a, Broadcast{base::Bytes(1360, 1)});
    EXPECT_FALSE(a.result(fits));
    const auto over = network.submit(a, Broadcast{base::Bytes(1361, 1)});
    EXPECT_TRUE(mentions(a.result(over), "(maximum 1360)"));
}

TEST(Broadcasting, DeliversMaximumPayload) {
    HostConfig config;
    config.keys = {base::Bytes(16, 1)};
    config.label = "blue";
    TestCluster pair(2, config);
    base::Bytes noise(1360);
    base::Random(5).fill(noise);
    pair.network.submit(pair.a(), Broadcast{noise});
    ASSERT_TRUE(pair.runUntil([&] { return pair.b().hasEvent<MessageReceived>(); }));
    EXPECT_EQ(pair.b().all<MessageReceived>().front().bytes, noise);
}

TEST(Keys, RotationKeepsClusterConnected) {
    HostConfig config;
    config.keys = {base::Bytes(16, 1)};
    TestCluster group(3, config);
    ASSERT_TRUE(group.converged);
    const base::Bytes next(16, 2);
    const auto runOnAll = [&](auto command) {
        for (Host* host : group.hosts) {
            const auto id = group.network.submit(*host, command);
            EXPECT_TRUE(host->result(id)->ok) << host->result(id)->text;
            group.network.run(1s);
        }
    };
    runOnAll(KeyAdd{next});
    runOnAll(KeyUse{next});
    runOnAll(KeyRemove{base::Bytes(16, 1)});
    group.network.run(20s);
    EXPECT_TRUE(group.network.converged(3));
    EXPECT_FALSE(group.a().hasEvent<NodeSuspected>());
    EXPECT_EQ(group.a().node->security().keyring.keys().size(), 1u);
}

TEST(Keys, RejectsFirstKeyThatWouldIsolateNode) {
    TestCluster pair(2);
    const auto id = pair.network.submit(pair.a(), KeyAdd{base::Bytes(16, 1)});
    EXPECT_TRUE(mentions(pair.a().result(id), "the cluster is not encrypted"));
    EXPECT_FALSE(pair.a().node->security().encryptionEnabled());
}

TEST(Keys, AcceptsFirstKeyWithoutPeers) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    EXPECT_TRUE(a.result(network.submit(a, KeyAdd{base::Bytes(16, 1)}))->ok);
    EXPECT_TRUE(a.node->security().encryptionEnabled());
}

TEST(Keys, EnablesEncryptionInRunningCluster) {
    TestCluster group(3);
    ASSERT_TRUE(group.converged);
    const auto runOnAll = [&](const Command& command) {
        for (Host* host : group.hosts) {
            const auto id = group.network.submit(*host, command);
            EXPECT_TRUE(host->result(id)->ok) << host->result(id)->text;
            group.network.run(3s);
        }
    };
    runOnAll(SetGossipVerify{false, false});
    runOnAll(KeyAdd{base::Bytes(16, 1)});
    runOnAll(SetGossipVerify{std::nullopt, true});
    runOnAll(SetGossipVerify{true, std::nullopt});
    group.network.run(20s);
    EXPECT_TRUE(group.network.converged(3));
    for (Host* host : group.hosts) {
        EXPECT_FALSE(host->hasEvent<NodeSuspected>());
        EXPECT_FALSE(host->hasEvent<PeerInputRejected>());
        EXPECT_TRUE(host->node->security().verifyIncoming);
    }
    // Plaintext is now rejected.
    group.network.inject(group.a(), kExternalAddress, base::Bytes{8, 1});
    EXPECT_FALSE(group.a().hasEvent<MessageReceived>());
}

TEST(Keys, ChangingIncomingVerificationKeepsOutgoingEncryption) {
    for (const bool isEncrypted : {false, true}) {
        HostConfig config;
        config.keys = {base::Bytes(16, 1)};
        config.options.enableCompression = false;
        TestCluster pair(2, config);
        pair.network.submit(pair.b(), SetGossipVerify{false, true});
        pair.network.submit(pair.a(), SetGossipVerify{isEncrypted, isEncrypted});
        pair.network.submit(pair.a(), SetGossipVerify{!isEncrypted, std::nullopt});
        bool hasPlaintext = false;
        pair.network.onPacket = [&](const auto&, const auto&, base::BytesView bytes) {
            hasPlaintext = hasPlaintext || base::asText(bytes).ends_with("confidential");
        };
        pair.network.submit(pair.a(),
                            SendBestEffort{"b", base::toBytes(std::string_view("confidential"))});
        ASSERT_TRUE(pair.runUntil([&] { return pair.b().hasEvent<MessageReceived>(); }));
        EXPECT_EQ(hasPlaintext, !isEncrypted);
    }
}

TEST(RequiredNames, RejectsAddressWithoutName) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.requireNodeNames = true;
    Host& a = network.add(config);
    Host& b = network.add(namedConfig("b"));
    const auto bare = network.submit(a, SendToAddress{b.address, base::Bytes{5}});
    EXPECT_TRUE(mentions(a.result(bare), "a node name is required"));
    const auto bareTcp = network.submit(a, SendReliable{"", base::Bytes{5}, b.address});
    EXPECT_EQ(a.result(bareTcp).value().text,
              "Cannot send to " + b.address.toString() + ": a node name is required");
    EXPECT_EQ(a.node->counters().streamsOut, 0u);
    EXPECT_TRUE(a.result(network.submit(a, SendToAddress{b.address, base::Bytes{5}, "b"}))->ok);
    const auto unnamed = network.submit(a, Join{{b.address.toString()}});
    EXPECT_TRUE(mentions(a.result(unnamed), "a node name is required"));
    network.submit(a, Join{{"b/" + b.address.toString()}});
    EXPECT_TRUE(network.runUntil([&] { return network.converged(2); }, 30s));
}

TEST(RequiredNames, IgnoresPingWithoutSourceName) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.requireNodeNames = true;
    Host& a = network.add(config);
    wire::Ping ping;
    ping.seqNo = 3;
    network.inject(a, kExternalAddress, wire::encoded(ping));
    EXPECT_EQ(a.node->counters().packetsOut, 0u);
    EXPECT_TRUE(a.hasEvent<PeerInputRejected>());
    ping.sourceNode = "x";
    network.inject(a, kExternalAddress, wire::encoded(ping));
    EXPECT_EQ(a.node->counters().packetsOut, 1u);
}

TEST(RequiredNames, RelaysNoPingWithoutSourceName) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.requireNodeNames = true;
    Host& a = network.add(config);
    wire::IndirectPing request;
    request.target = kExternalAddress.ip.bytes();
    request.port = 7001;
    request.node = "target";
    network.inject(a, kExternalAddress, wire::encoded(request));
    EXPECT_EQ(a.node->counters().packetsOut, 0u);
    EXPECT_EQ(a.all<PeerInputRejected>().size(), 1u);
    request.sourceNode = "x";
    network.inject(a, kExternalAddress, wire::encoded(request));
    EXPECT_EQ(a.node->counters().packetsOut, 1u);
}

TEST(Sending, SendsReliablyToNonMemberAddress) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    network.submit(a, SendReliable{"b", base::Bytes{5}, b.address});
    network.run(1s);
    EXPECT_EQ(b.all<MessageReceived>().at(0).via, MessageTransport::Stream);
}

TEST(ApplicationPing, ReachesNonMemberAddress) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    Host& b = network.add(namedConfig("b"));
    const auto right = network.submit(a, SendPing{"b", b.address});
    const auto wrong = network.submit(a, SendPing{"c", b.address});
    network.run(1s);
    EXPECT_TRUE(a.result(right)->ok);
    EXPECT_EQ(a.result(right)->elapsed, 2 * network.delay);
    EXPECT_TRUE(mentions(a.result(wrong), "No response from c"));
}

TEST(Keys, ErrorsDoNotRevealKey) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.keys = {base::Bytes(16, 1)};
    Host& a = network.add(config);
    const base::Bytes other(16, 0xab);
    for (const Command& command : {Command(KeyAdd{base::Bytes(5, 0xab)}), Command(KeyUse{other}),
                                   Command(KeyRemove{base::Bytes(16, 1)})}) {
        const auto result = a.result(network.submit(a, command));
        ASSERT_TRUE(result);
        EXPECT_FALSE(result->ok);
        EXPECT_EQ(result->text.find("abab"), std::string::npos);
    }
}

TEST(Keys, UseAndRemoveFailWithoutEncryption) {
    TestCluster single(1);
    const base::Bytes key(16, 1);
    for (const Command& command : {Command(KeyUse{key}), Command(KeyRemove{key})}) {
        const auto result = single.a().result(single.network.submit(single.a(), command));
        EXPECT_FALSE(result.value().ok);
        EXPECT_TRUE(mentions(result, "the cluster is not encrypted")) << result->text;
    }
}

TEST(Commands, PayloadLimitsMatchAcceptedSizes) {
    for (const bool encrypted : {false, true}) {
        HostConfig config;
        config.label = "blue";
        if (encrypted) {
            config.keys = {base::Bytes(16, 1)};
        }
        TestCluster pair(2, config);
        const PayloadLimits space = pair.a().node->payloadLimits();
        const auto answer = [&](Command command) {
            return pair.await(pair.a(), pair.network.submit(pair.a(), std::move(command)));
        };
        EXPECT_TRUE(answer(Broadcast{base::Bytes(space.broadcast, 'x')})->ok);
        EXPECT_FALSE(answer(Broadcast{base::Bytes(space.broadcast + 1, 'x')})->ok);
        EXPECT_TRUE(answer(SendBestEffort{"b", base::Bytes(space.datagram, 'x')})->ok);
        EXPECT_FALSE(answer(SendBestEffort{"b", base::Bytes(space.datagram + 1, 'x')})->ok);
        const auto whole = answer(SendBestEffort{"b", base::Bytes(space.bestEffort, 'x')});
        EXPECT_EQ(whole->text.find("exceeds"), std::string::npos) << whole->text;
        EXPECT_FALSE(answer(SendReliable{"b", base::Bytes(space.reliable + 1, 'x')})->ok);
        // A message of exactly the reported limit is delivered.
        EXPECT_TRUE(answer(SendReliable{"b", base::Bytes(space.reliable, 'x')})->ok);
        const auto arrived = [&] {
            const auto messages = pair.b().all<MessageReceived>();
            return !messages.empty() && messages.back().bytes.size() == space.reliable;
        };
        EXPECT_TRUE(pair.runUntil(arrived)) << encrypted;
    }
}

}  // namespace
}  // namespace swimscope::swim
