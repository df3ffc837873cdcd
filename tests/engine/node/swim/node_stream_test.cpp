#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "engine/node/swim/limits.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

/// Decodes a stream response and records whether it is complete.
struct DecodedResponse {
    wire::Security security;
    wire::StreamDecoder decoder{security, wire::StreamDecoder::Role::Dialer};
    bool done = false;

    explicit DecodedResponse(const base::Bytes& bytes) {
        done = decoder.feed(bytes) == wire::StreamDecoder::Progress::Done;
    }
};

TEST(Streams, EmptyPushPullReturnsStateWithoutChanges) {
    TestCluster pair(2);
    pair.a().delegate.state = base::Bytes{1, 2, 3};
    const auto events = pair.a().log.size();
    const DecodedResponse answer(
        pair.network.exchange(pair.a(), kExternalAddress, wire::encodePushPull(false, {}, {})));
    ASSERT_TRUE(answer.done);
    const auto* state = std::get_if<wire::PushPull>(&answer.decoder.message());
    ASSERT_NE(state, nullptr);
    EXPECT_EQ(state->nodes.size(), 2u);
    EXPECT_EQ(state->userState.size(), 3u);
    EXPECT_EQ(pair.a().node->members().size(), 2u);
    // The only new event is PushPullDone.
    EXPECT_EQ(pair.a().log.size(), events + 1);
    EXPECT_EQ(pair.a().all<PushPullDone>().back().nodes, 0u);
}

TEST(Streams, FailedOutgoingPushPullIsNotARejectedMessage) {
    TestCluster pair(2);
    pair.network.kill(pair.b());
    pair.network.submit(pair.a(), UpdateNode{.pushPulls = 1});
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<PeerInputRejected>(); }));
    const std::string reason = pair.a().all<PeerInputRejected>().front().reason.text();
    EXPECT_TRUE(reason.starts_with("outgoing push/pull failed: cannot connect")) << reason;
    EXPECT_EQ(pair.a().node->counters().rejected, 0u);
}

TEST(Streams, PushPullResponseReflectsChanges) {
    TestCluster pair(2);
    const auto request = [&] {
        return pair.network.exchange(pair.a(), kExternalAddress,
                                     wire::encodePushPull(false, {}, {}));
    };
    const auto reportedStateOfB = [&] {
        const DecodedResponse answer(request());
        const auto& state = std::get<wire::PushPull>(answer.decoder.message());
        const auto rows = state.nodes.all();
        const auto b = std::find_if(rows.begin(), rows.end(),
                                    [](const wire::PushNodeState& row) { return row.name == "b"; });
        return std::string(base::asText(b->meta)) + " " + std::to_string(b->state) + " " +
               std::string(base::asText(state.userState));
    };
    EXPECT_EQ(request(), request());
    EXPECT_EQ(reportedStateOfB(), " 0 ");
    pair.a().delegate.state = base::toBytes(std::string_view("news"));
    EXPECT_EQ(reportedStateOfB(), " 0 news");
    pair.b().delegate.meta = base::toBytes(std::string_view("v2"));
    pair.network.submit(pair.b(), UpdateNode{});
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<NodeUpdated>(); }));
    EXPECT_EQ(reportedStateOfB(), "v2 0 news");
    pair.network.submit(pair.b(), Leave{});
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<NodeLeft>(); }));
    EXPECT_EQ(reportedStateOfB(), "v2 3 news");
}

TEST(Streams, AcksTcpPingForOwnOrEmptyName) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    const auto request = [&](std::string_view node) {
        wire::Ping ping;
        ping.seqNo = 5;
        ping.node = node;
        return network.exchange(a, kExternalAddress, wire::encoded(ping));
    };
    for (const char* node : {"a", ""}) {
        const DecodedResponse answer(request(node));
        ASSERT_TRUE(answer.done);
        EXPECT_EQ(std::get<wire::Ack>(answer.decoder.message()).seqNo, 5u);
    }
    EXPECT_TRUE(request("b").empty());
}

TEST(Streams, DropsEmptyUserMessage) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    network.exchange(a, kExternalAddress, wire::encodeUserStream({}));
    EXPECT_FALSE(a.hasEvent<MessageReceived>());
    network.exchange(a, kExternalAddress, wire::encodeUserStream(base::Bytes{1}));
    EXPECT_TRUE(a.hasEvent<MessageReceived>());
}

TEST(Streams, EncryptedNodeSendsErrForPlaintext) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.keys = {base::Bytes(16, 1)};
    Host& a = network.add(config);
    const auto answer = network.exchange(a, kExternalAddress, wire::encodePushPull(false, {}, {}));
    ASSERT_FALSE(answer.empty());
    EXPECT_EQ(answer[0], 10);
    EXPECT_TRUE(a.hasEvent<PeerInputRejected>());
    EXPECT_EQ(a.node->counters().streamFaults, 1u);
}

TEST(Streams, ClosesWithoutResponseOnLabelMismatch) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.label = "blue";
    Host& a = network.add(config);
    EXPECT_TRUE(network.exchange(a, kExternalAddress, wire::encodePushPull(false, {}, {})).empty());
}

TEST(Streams, ClosesIdleStreamAfterTcpTimeout) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    a.node->streamAccepted(network.now(), {1000}, kExternalAddress);
    network.run(2s);
    ASSERT_TRUE(a.hasEvent<PeerInputRejected>());
    EXPECT_NE(a.all<PeerInputRejected>().back().reason.find("1000 ms"), std::string::npos);
}

TEST(Streams, LimitsInboundStreams) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    for (std::size_t i = 0; i < kMaxInboundStreams + 5; ++i) {
        a.node->streamAccepted(network.now(), {1000 + 2 * i}, kExternalAddress);
    }
    std::vector<io::Action> actions;
    a.node->takeActions(actions);
    EXPECT_EQ(actions.size(), 5u);
}

TEST(Streams, LimitsTheBytesOfAllIncompleteMessages) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    constexpr std::size_t kStateBytes = 16u << 20;
    base::Bytes incomplete = wire::encodePushPull(false, {}, base::Bytes(kStateBytes));
    incomplete.pop_back();
    std::vector<io::Action> actions;
    std::size_t streams = 0;
    while (actions.empty() && streams < 2 * kMaxInboundBytes / kStateBytes) {
        const io::ExchangeId id{1000 + 2 * streams++};
        a.node->streamAccepted(network.now(), id, kExternalAddress);
        a.node->streamData(network.now(), id, incomplete);
        a.node->takeActions(actions);
    }
    EXPECT_EQ(streams, kMaxInboundBytes / kStateBytes);
    ASSERT_EQ(actions.size(), 1u);
    EXPECT_TRUE(std::holds_alternative<io::CloseStream>(actions[0]));
    EXPECT_EQ(a.node->counters().streamFaults, 1u);
}

TEST(Streams, ClosedStreamsDoNotCountTowardByteLimit) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    base::Bytes incomplete = wire::encodeUserStream(base::Bytes(16u << 20));
    incomplete.pop_back();
    for (std::size_t i = 0; i <= kMaxInboundBytes / incomplete.size(); ++i) {
        const io::ExchangeId id{1000 + 2 * i};
        a.node->streamAccepted(network.now(), id, kExternalAddress);
        a.node->streamData(network.now(), id, incomplete);
        std::vector<io::Action> actions;
        a.node->takeActions(actions);
        ASSERT_TRUE(actions.empty()) << "stream " << i << " was closed";
        a.node->streamFailed(network.now(), id, {});
        a.node->takeActions(actions);
    }
}

/// Lets `host` deliver its oldest paused message.
void resumeOneMessage(VirtualNetwork& network, Host& host) {
    host.node->setMessagesPaused(false);
    host.node->expire(network.now());
    network.flush(host.address);
}

TEST(Streams, PausedMessagesSurviveTimeoutAndKeyRotationInOrder) {
    HostConfig config;
    config.label = "blue";
    config.keys = {base::Bytes(16, 1), base::Bytes(16, 2)};
    TestCluster pair(2, config);
    pair.a().node->setMessagesPaused(true);
    for (std::uint8_t i = 0; i < 3; ++i) {
        pair.network.submit(pair.b(), SendReliable{"a", base::Bytes(5000, i)});
        pair.network.run(1min);
    }
    ASSERT_TRUE(pair.await(pair.a(), pair.network.submit(pair.a(), KeyUse{config.keys[1]}))->ok);
    ASSERT_TRUE(pair.await(pair.a(), pair.network.submit(pair.a(), KeyRemove{config.keys[0]}))->ok);
    for (std::uint8_t i = 0; i < 3; ++i) {
        ASSERT_EQ(pair.a().all<MessageReceived>().size(), i);
        resumeOneMessage(pair.network, pair.a());
        EXPECT_EQ(pair.a().all<MessageReceived>().at(i).bytes, base::Bytes(5000, i));
    }
}

TEST(Streams, NewMessageDoesNotOvertakePausedMessage) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    for (std::uint8_t i = 0; i < 2; ++i) {
        a.node->setMessagesPaused(i == 0);
        const io::ExchangeId id{1000u + 2 * i};
        a.node->streamAccepted(network.now(), id, kExternalAddress);
        a.node->streamData(network.now(), id, wire::encodeUserStream(base::Bytes{i}));
    }
    for (std::uint8_t i = 0; i < 2; ++i) {
        resumeOneMessage(network, a);
        EXPECT_EQ(a.all<MessageReceived>().at(i).bytes, base::Bytes{i});
    }
}

TEST(Streams, PausedMessagesOutliveTheirConnectionsWithinLimits) {
    for (const auto& [size, limit] :
         {std::pair<std::size_t, std::size_t>{1, kMaxInboundStreams}, {kMaxDeferredBytes / 8, 8}}) {
        VirtualNetwork network;
        Host& a = network.add(namedConfig("a"));
        a.node->setMessagesPaused(true);
        for (std::size_t i = 0; i < limit; ++i) {
            ASSERT_TRUE(a.node->canAcceptStream());
            const io::ExchangeId id{1000 + 2 * i};
            a.node->streamAccepted(network.now(), id, kExternalAddress);
            a.node->streamData(network.now(), id, wire::encodeUserStream(base::Bytes(size)));
            a.node->streamFailed(network.now(), id, {});
        }
        EXPECT_FALSE(a.node->canAcceptStream());
        resumeOneMessage(network, a);
        EXPECT_TRUE(a.hasEvent<MessageReceived>());
        EXPECT_TRUE(a.node->canAcceptStream());
    }
}

TEST(Streams, TimeoutExcludesPausesOfTheDriver) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.tcpTimeout = 10s;
    Host& a = network.add(config);
    const base::Bytes request = wire::encodeUserStream(base::Bytes(100));
    const io::ExchangeId complete{1000};
    const io::ExchangeId slow{1002};
    network.run(1min);
    a.node->streamAccepted(network.now(), complete, kExternalAddress);
    a.node->streamAccepted(network.now(), slow, kExternalAddress);
    a.node->streamPaused(network.now(), complete);
    for (std::size_t i = 0; i < 3; ++i) {
        for (int repeat = 0; repeat < 2; ++repeat) {
            a.node->streamPaused(network.now(), slow);
            network.run(1min);
        }
        a.node->streamData(network.now(), slow, base::BytesView(request).subspan(i, 1));
        network.run(3s);
    }
    EXPECT_EQ(a.node->counters().streamFaults, 0u);
    network.run(2s);
    EXPECT_EQ(a.node->counters().streamFaults, 1u);
    a.node->streamData(network.now(), complete, request);
    network.flush(a.address);
    EXPECT_TRUE(a.hasEvent<MessageReceived>());
}

TEST(Streams, StalledSendersTimeOutWhileMessagesArePaused) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    a.node->setMessagesPaused(true);
    for (std::uint64_t i = 0; i < 4; ++i) {
        a.node->streamAccepted(network.now(), {1000 + 2 * i}, kExternalAddress);
    }
    a.node->streamData(network.now(), {1000}, wire::encodeUserStream(base::Bytes(1)));
    network.run(1min);
    EXPECT_EQ(a.node->counters().streamFaults, 3u);
}

/// Returns a push/pull whose only node entry is incomplete.
base::Bytes truncatedPushPull() {
    wire::PushNodeState node;
    node.name = "x";
    const base::Bytes whole = wire::encodePushPull(false, std::vector{node}, {});
    return {whole.begin(), whole.end() - 4};
}

TEST(Streams, ClosesPushPullAboveLimit) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    // A timeout would also free the slots, and so hide a missing eviction.
    config.options.tcpTimeout = 1min;
    Host& a = network.add(config);
    const auto begin = [&](std::uint64_t id) {
        a.node->streamAccepted(network.now(), {id}, kExternalAddress);
        a.node->streamData(network.now(), {id}, truncatedPushPull());
    };
    for (std::uint64_t i = 0; i < kMaxInboundPushPulls; ++i) {
        begin(1000 + 2 * i);
    }
    std::vector<io::Action> actions;
    a.node->takeActions(actions);
    EXPECT_TRUE(actions.empty());
    begin(5000);
    a.node->takeActions(actions);
    ASSERT_EQ(actions.size(), 1u);
    EXPECT_TRUE(std::holds_alternative<io::CloseStream>(actions[0]));
    EXPECT_EQ(a.node->counters().pushPullsRefused, 1u);
    // Other stream types are still served, and a closed push/pull frees a slot.
    wire::Ping ping;
    ping.seqNo = 5;
    EXPECT_FALSE(network.exchange(a, kExternalAddress, wire::encoded(ping)).empty());
    a.node->streamFailed(network.now(), {1000}, {io::Failure::Reset, base::verbatim("reset")});
    begin(5002);
    EXPECT_EQ(a.node->counters().pushPullsRefused, 1u);
    // A stalled push/pull is evicted for a new one.
    network.run(kPushPullStallTime);
    a.node->takeActions(actions);
    begin(5004);
    EXPECT_EQ(a.node->counters().pushPullsRefused, 1u);
    a.node->takeActions(actions);
    ASSERT_EQ(actions.size(), 1u);
    EXPECT_NE(std::get<io::CloseStream>(actions[0]).id, io::ExchangeId{5004});
}

TEST(Streams, DoesNotEvictSlowPushPull) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.tcpTimeout = 1min;
    Host& a = network.add(config);
    const base::Bytes request = truncatedPushPull();
    const base::BytesView bytes = request;
    for (std::uint64_t i = 0; i < kMaxInboundPushPulls; ++i) {
        a.node->streamAccepted(network.now(), {1000 + 2 * i}, kExternalAddress);
        a.node->streamData(network.now(), {1000 + 2 * i}, bytes.first(bytes.size() - 1));
    }
    network.run(2 * kPushPullStallTime);
    for (std::uint64_t i = 0; i < kMaxInboundPushPulls; ++i) {
        a.node->streamData(network.now(), {1000 + 2 * i}, bytes.last(1));
    }
    EXPECT_TRUE(network.exchange(a, kExternalAddress, wire::encodePushPull(false, {}, {})).empty());
    EXPECT_EQ(a.node->counters().pushPullsRefused, 1u);
}

TEST(Streams, StateSizeMetricsMatchWireBytes) {
    TestCluster pair(2);
    const base::Bytes request = wire::encodePushPull(false, {}, {});
    const base::Bytes answer = pair.network.exchange(pair.a(), kExternalAddress, request);
    const Counters counters = pair.a().node->counters();
    EXPECT_EQ(counters.sizeLocal, answer.size());
    EXPECT_EQ(counters.sizeRemote, request.size());
    EXPECT_GT(pair.b().node->counters().pushPullTimes.count, 0u);
    EXPECT_GT(pair.b().node->counters().pushPullTimes.max, base::Duration{});
}

TEST(Streams, IgnoresInputForUnknownStreams) {
    VirtualNetwork network;
    Host& a = network.add(namedConfig("a"));
    a.node->streamOpened(network.now(), {77});
    a.node->streamData(network.now(), {77}, base::Bytes{1});
    a.node->streamEnded(network.now(), {77});
    a.node->streamFailed(network.now(), {77}, {io::Failure::Other, base::verbatim("x")});
    EXPECT_EQ(a.log.size(), 1u);
}

TEST(Reliable, SucceedsAfterCleanClose) {
    TestCluster pair(2);
    for (const std::size_t length : {std::size_t{1}, std::size_t{70000}, std::size_t{1} << 20}) {
        const base::Bytes bytes(length, 0x41);
        const auto result =
            pair.await(pair.a(), pair.network.submit(pair.a(), SendReliable{"b", bytes}));
        ASSERT_TRUE(result);
        EXPECT_TRUE(result->ok) << result->text;
        EXPECT_EQ(
            result->text.find("Sent to b (TCP, " + std::to_string(length) + " B, unacknowledged)"),
            0u);
        ASSERT_TRUE(pair.b().hasEvent<MessageReceived>());
        EXPECT_EQ(pair.b().all<MessageReceived>().back().bytes, bytes);
        EXPECT_EQ(pair.b().all<MessageReceived>().back().via, MessageTransport::Stream);
    }
}

TEST(Reliable, FailsIfPeerIsFrozen) {
    TestCluster pair(2);
    pair.network.freeze(pair.b());
    const auto result =
        pair.await(pair.a(), pair.network.submit(pair.a(), SendReliable{"b", base::Bytes{1}}));
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_NE(result->text.find("may not have read"), std::string::npos);
}

TEST(Reliable, FailsIfPeerMayHaveClosedOnTimeout) {
    TestCluster pair(2);
    Node& sender = *pair.a().node;
    const base::Instant start = pair.network.now();
    sender.submitCommand(start, CommandId{1}, SendReliable{"b", base::Bytes{1}});
    std::vector<io::Action> actions;
    sender.takeActions(actions);
    const io::ExchangeId id = std::get<io::OpenStream>(actions.at(0)).id;
    // The sender is stalled until the peer has closed the idle connection.
    const base::Instant resumed = start + sender.options().tcpTimeout;
    sender.streamOpened(resumed, id);
    sender.streamEnded(resumed, id);
    std::vector<Event> events;
    sender.takeEvents(events);
    const auto& result = std::get<CommandResult>(events.at(0));
    EXPECT_FALSE(result.ok);
    EXPECT_NE(result.text.find("may not have read"), std::string::npos);
}

TEST(Reliable, FailsIfPeerIsDead) {
    TestCluster pair(2);
    pair.network.kill(pair.b());
    const auto result =
        pair.await(pair.a(), pair.network.submit(pair.a(), SendReliable{"b", base::Bytes{1}}));
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_NE(result->text.find("connection refused"), std::string::npos);
}

TEST(Streams, RejectsStreamsBeforeStart) {
    test::FakeDelegate delegate;
    Options options = Options::preset(Timing::Local);
    options.name = "a";
    Node node(options, {}, delegate, /*seed=*/1);
    node.streamAccepted(base::Instant{}, io::ExchangeId{2}, kExternalAddress);
    std::vector<Event> events;
    node.takeEvents(events);
    ASSERT_EQ(events.size(), 1u);
    EXPECT_EQ(std::get<PeerInputRejected>(events[0]).reason,
              "TCP connection closed: the node has not been started");
}

}  // namespace
}  // namespace swimscope::swim
