#include "engine/node/app_protocols/serf/serf_protocol.h"

#include <set>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/node/app_protocols/serf/serf_query_tracker.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/engine/node/app_protocols/serf/serf_agent.h"
#include "tests/engine/node/app_protocols/vectors.h"
#include "tests/support/serf_messages.h"

namespace swimscope::app_protocols {
namespace {

SerfQueryResponse decodeSentResponse(const swim::Command& command) {
    const auto& send = std::get<swim::SendToAddress>(command);
    EXPECT_EQ(send.to, kQuerySource);
    EXPECT_EQ(send.bytes.at(0), 5);
    auto response = decodeSerfQueryResponse(messageBody(send.bytes));
    EXPECT_TRUE(response);
    return *response;
}

SerfQuery query(const std::string& name, std::uint32_t flags, base::Bytes payload = {}) {
    SerfQuery query;
    query.ltime = 4;
    query.id = 99;
    query.addr = base::toBytes(kQuerySource.ip.bytes());
    query.port = kQuerySource.port;
    query.sourceNode = "x";
    query.flags = flags;
    query.name = name;
    query.payload = std::move(payload);
    return query;
}

TEST(SerfProtocol, StoresTagsInMetadata) {
    TestAgent agent(Tags{{"role", "swimscope"}});
    EXPECT_EQ(readTags(agent.serf.nodeMeta(512)), (Tags{{"role", "swimscope"}}));
    EXPECT_TRUE(agent.serf.setTags({{"a", "b"}}));
    EXPECT_EQ(agent.serf.tags(), (Tags{{"a", "b"}}));
    EXPECT_FALSE(agent.serf.setTags({{"a", std::string(kMaxMetaBytes, 'x')}}));
    EXPECT_EQ(agent.serf.tags(), (Tags{{"a", "b"}}));
    EXPECT_TRUE(agent.serf.setMeta(base::asBytes("raw")));
    EXPECT_EQ(agent.serf.nodeMeta(512), base::toBytes("raw"));
    EXPECT_FALSE(agent.serf.setTags({{"a", "b"}}));
}

TEST(SerfProtocol, EmitsAndRebroadcastsUserEventOnce) {
    TestAgent agent;
    const base::Bytes event = encode(SerfUserEvent{5, "deploy", {1, 2}, true});
    const auto events = filterEvents<UserEvent>(agent.receive(event));
    ASSERT_EQ(events.size(), 1u);
    EXPECT_EQ(events[0].name, "deploy");
    EXPECT_EQ(events[0].lamport, 5u);
    EXPECT_TRUE(events[0].coalesce);
    EXPECT_EQ(agent.gossip(), std::vector<base::Bytes>{event});
    EXPECT_TRUE(filterEvents<UserEvent>(agent.receive(event)).empty());
}

TEST(SerfProtocol, IgnoresEchoOfLocalUserEvent) {
    TestAgent agent;
    const auto event = agent.serf.wrapEvent("deploy", base::asBytes("v1"), /*coalesce=*/true);
    ASSERT_TRUE(event);
    EXPECT_EQ(event->relayedBy, swim::Broadcast::RelayedBy::All);
    const auto read = decodeSerfUserEvent(messageBody(event->bytes));
    EXPECT_EQ(read->name, "deploy");
    EXPECT_TRUE(read->coalesce);
    EXPECT_TRUE(filterEvents<UserEvent>(agent.receive(event->bytes)).empty());
}

TEST(SerfProtocol, EnforcesUserEventLimit) {
    TestAgent agent;
    std::size_t maxPayload = kUserEventLimit;
    while (userEventSize("big", maxPayload) > kUserEventLimit) {
        --maxPayload;
    }
    EXPECT_TRUE(agent.serf.wrapEvent("big", base::Bytes(maxPayload, 'x'), false));
    // userEventSize() assumes the largest Lamport time, which takes up to 8 more bytes than the
    // actual one. The payload must therefore grow by 9 bytes to exceed the limit.
    EXPECT_FALSE(agent.serf.wrapEvent("big", base::Bytes(maxPayload + 9, 'x'), false));
    EXPECT_FALSE(agent.serf.wrapEvent("", {}, false));
}

TEST(SerfProtocol, EventClockFollowsReceivedEvents) {
    TestAgent agent;
    agent.receive(encode(SerfUserEvent{41, "x", {}, false}));
    const auto event = agent.serf.wrapEvent("y", {}, false);
    ASSERT_TRUE(event);
    EXPECT_EQ(decodeSerfUserEvent(messageBody(event->bytes))->ltime, 42u);
}

TEST(SerfProtocol, RefusesBroadcasts) {
    TestAgent agent;
    EXPECT_FALSE(agent.serf.wrapBroadcast(base::asBytes("hello"), "text/plain", {}));
    EXPECT_EQ(agent.serf.payloadLimit({1394, 65'500, 1395, 20u << 20}, "text/plain").broadcast, 0U);
}

TEST(SerfProtocol, WrapsDirectMessageInEnvelope) {
    TestAgent agent;
    const auto bytes = agent.serf.wrapMessage(base::asBytes("hello"), "text/plain", {});
    ASSERT_TRUE(bytes);
    TestAgent other;
    const auto messages = filterEvents<AppMessage>(other.receive(*bytes));
    ASSERT_EQ(messages.size(), 1u);
    EXPECT_TRUE(messages[0].hasEnvelope);
    EXPECT_EQ(messages[0].sender, "us");
}

TEST(SerfProtocol, PassesNonSerfMessagesThrough) {
    TestAgent agent;
    const auto messages =
        filterEvents<AppMessage>(agent.receive(base::toBytes(std::string_view("hello"))));
    ASSERT_EQ(messages.size(), 1u);
    EXPECT_FALSE(messages[0].hasEnvelope);
    EXPECT_EQ(filterEvents<AppMessage>(agent.receive(base::Bytes{3, 0x84, 0xa2})).size(), 1u);
    EXPECT_EQ(filterEvents<AppMessage>(agent.receive({})).size(), 1u);
}

TEST(SerfProtocol, AppliesAndRebroadcastsIntents) {
    TestAgent agent;
    const base::Bytes intent = encode(SerfLeave{9, "x", false});
    const auto changes = filterEvents<StatusChanged>(agent.receive(intent));
    ASSERT_EQ(changes.size(), 1u);
    EXPECT_EQ(changes[0].status, SerfStatus::Leaving);
    EXPECT_EQ(agent.gossip(), std::vector<base::Bytes>{intent});
    agent.handle(swim::NodeLeft{TestAgent::member("x")});
    EXPECT_EQ(agent.status("x"), "left");
}

TEST(SerfProtocol, RefutesForceLeaveWithJoinIntent) {
    TestAgent agent;
    agent.receive(encode(SerfLeave{9, "us", false}));
    const auto gossip = agent.gossip();
    ASSERT_EQ(gossip.size(), 1u);
    const auto join = decodeSerfJoin(messageBody(gossip[0]));
    ASSERT_EQ(gossip[0][0], 1);
    EXPECT_EQ(join->node, "us");
    EXPECT_GT(join->ltime, 9u);
}

TEST(SerfProtocol, DoesNotRefuteTheLeaveOfAnotherNodeThatOwnsTheName) {
    TestAgent agent;
    agent.handle(swim::NameTaken{kQuerySource});
    agent.receive(encode(SerfLeave{9, "us", false}));
    EXPECT_FALSE(agent.serf.hasBroadcasts());
}

TEST(SerfProtocol, BroadcastsJoinIntentWhenNameConflictEnds) {
    TestAgent agent;
    agent.handle(swim::NameTaken{kQuerySource});
    agent.receive(encode(SerfLeave{9, "us", false}));
    agent.handle(swim::NameTaken{});
    EXPECT_EQ(agent.gossip(), std::vector<base::Bytes>{encode(SerfJoin{10, "us"})});
}

TEST(SerfProtocol, SendsALeaveIntentOnlyWhileItOwnsTheName) {
    for (const bool hasConflictEnded : {false, true}) {
        for (const bool hasReachablePeers : {false, true}) {
            SCOPED_TRACE(testing::Message()
                         << "ended " << hasConflictEnded << ", reachable " << hasReachablePeers);
            TestAgent agent;
            agent.handle(swim::NameTaken{kQuerySource});
            if (hasConflictEnded) {
                agent.handle(swim::NameTaken{});
            }
            while (agent.serf.hasBroadcasts()) {
                agent.gossip();
            }
            const bool isReady = agent.serf.beginLeave(agent.now, hasReachablePeers);
            EXPECT_EQ(isReady, !hasConflictEnded);
            // The only peer receives one copy over TCP and one over UDP.
            EXPECT_EQ(agent.expire().commands.size(), hasConflictEnded ? 2u : 0u);
            EXPECT_EQ(agent.gossip().size(), hasConflictEnded ? 1u : 0u);
        }
    }
}

TEST(SerfProtocol, BroadcastsJoinIntentAfterJoin) {
    TestAgent agent;
    agent.handle(swim::PushPullDone{kQuerySource, /*initiated=*/true, /*join=*/true, 2, 0});
    ASSERT_EQ(agent.gossip().size(), 1u);
    agent.handle(swim::PushPullDone{kQuerySource, true, /*join=*/false, 2, 0});
    agent.gossip();
    EXPECT_EQ(agent.serf.members().statusLTime("us"), 1u);
}

TEST(SerfProtocol, SendsTheSameLeaveIntentOverTcpUdpAndGossip) {
    TestAgent agent;
    agent.handle(swim::PushPullDone{kQuerySource, true, true, 2, 0});
    EXPECT_FALSE(agent.serf.beginLeave(agent.now, /*hasReachablePeers=*/false));
    EXPECT_EQ(agent.status("us"), "leaving");
    const base::Bytes intent = encode(SerfLeave{2, "us", false});

    EXPECT_EQ(agent.serf.deadline(), agent.now);
    const AppOutput direct = agent.expire();
    ASSERT_EQ(direct.commands.size(), 2u);
    const auto& overTcp = std::get<swim::SendReliable>(direct.commands[0]);
    EXPECT_EQ(overTcp.node, "x");
    EXPECT_EQ(overTcp.message.encode(/*isCompressionEnabled=*/false),
              wire::encodeUserStream(intent));
    const auto& overUdp = std::get<swim::SendBestEffort>(direct.commands[1]);
    EXPECT_EQ(overUdp.node, "x");
    EXPECT_EQ(overUdp.bytes, intent);

    EXPECT_EQ(agent.serf.deadline(), agent.now + 5s);
    std::set<base::Bytes> gossiped;
    while (agent.serf.hasBroadcasts()) {
        for (auto& message : agent.gossip()) {
            gossiped.insert(std::move(message));
        }
    }
    EXPECT_EQ(gossiped, (std::set{intent, encode(SerfJoin{1, "us"})}));

    EXPECT_FALSE(agent.serf.beginLeave(agent.now, /*hasReachablePeers=*/false));
    EXPECT_EQ(agent.serf.deadline(), agent.now);
    EXPECT_TRUE(agent.expire().commands.empty());
    EXPECT_EQ(agent.serf.deadline(), agent.now + 1s);
    EXPECT_FALSE(agent.serf.isReadyToLeave());
    agent.now += 1s;
    EXPECT_TRUE(agent.expire().commands.empty());
    EXPECT_TRUE(agent.serf.isReadyToLeave());
    EXPECT_FALSE(agent.serf.deadline());
    EXPECT_FALSE(agent.serf.hasBroadcasts());
}

TEST(SerfProtocol, DoesNotRefuteEchoOfLocalLeaveIntent) {
    TestAgent agent;
    agent.serf.beginLeave(agent.now, /*hasReachablePeers=*/false);
    const auto gossip = agent.gossip();
    ASSERT_EQ(gossip.size(), 1u);
    agent.receive(gossip[0]);
    EXPECT_EQ(agent.status("us"), "leaving");
    for (const auto& message : agent.gossip()) {
        EXPECT_NE(message[0], 1);
    }
}

TEST(SerfProtocol, LeaveBroadcastTimesOutAfterFiveSeconds) {
    TestAgent agent;
    agent.serf.beginLeave(agent.now, /*hasReachablePeers=*/false);
    agent.now += 5s;
    agent.expire();
    agent.now += 1s;
    agent.expire();
    EXPECT_TRUE(agent.serf.isReadyToLeave());
}

TEST(SerfProtocol, AcksReachabilityPings) {
    TestAgent agent;
    const AppOutput out = agent.receive(encode(query("_serf_ping", kSerfFlagAck)));
    ASSERT_EQ(out.commands.size(), 1u);
    const auto ack = decodeSentResponse(out.commands[0]);
    EXPECT_EQ(ack.flags, kSerfFlagAck);
    EXPECT_EQ(ack.from, "us");
    EXPECT_EQ(ack.id, 99u);
    EXPECT_EQ(ack.ltime, 4u);
}

TEST(SerfProtocol, EmitsAcksAndRebroadcastsUserQuery) {
    TestAgent agent;
    const base::Bytes bytes = encode(query("uptime", kSerfFlagAck));
    const AppOutput out = agent.receive(bytes);
    ASSERT_EQ(out.commands.size(), 1u);
    EXPECT_EQ(decodeSentResponse(out.commands[0]).flags, kSerfFlagAck);
    ASSERT_EQ(filterEvents<QueryReceived>(out).size(), 1u);
    EXPECT_EQ(filterEvents<QueryReceived>(out)[0].from, "x");
    EXPECT_EQ(agent.gossip(), std::vector<base::Bytes>{bytes});
    EXPECT_TRUE(agent.receive(bytes).events.empty());
}

TEST(SerfProtocol, ReportsOnlyAConflictVoteOnItsOwnName) {
    const auto claimant = [](const char* name, std::uint32_t flags, std::string_view payload) {
        const AppOutput out =
            TestAgent().receive(encode(query(name, flags, base::toBytes(payload))));
        return filterEvents<QueryReceived>(out).at(0).conflictsWith;
    };
    EXPECT_EQ(claimant("_serf_conflict", 0, "us"), kQuerySource);
    EXPECT_FALSE(claimant("_serf_conflict", 0, "x"));
    EXPECT_FALSE(claimant("_serf_conflict", kSerfFlagNoBroadcast, "us"));
    EXPECT_FALSE(claimant("uptime", 0, "us"));
}

TEST(SerfProtocol, WithholdsThePayloadOfKeyQueries) {
    const base::Bytes request = encode(SerfKeyRequest{base::Bytes(16, 2)});
    const AppOutput out = TestAgent().receive(encode(query("_serf_install-key", 0, request)));
    EXPECT_TRUE(filterEvents<QueryReceived>(out).at(0).payload.empty());
}

TEST(SerfProtocol, HonorsNoBroadcastFlag) {
    TestAgent agent;
    agent.receive(encode(query("uptime", kSerfFlagNoBroadcast)));
    EXPECT_FALSE(agent.serf.hasBroadcasts());
}

TEST(SerfProtocol, AppliesAndAnswersKeyQueries) {
    const std::vector<base::Bytes> keys{base::Bytes(16, 1)};
    const auto ring = wire::Keyring::create(keys, keys[0]);
    TestAgent agent;
    agent.serf.setKeyring(*ring);
    const AppOutput out = agent.receive(
        encode(query("_serf_install-key", 0, encode(SerfKeyRequest{base::Bytes(16, 2)}))));
    ASSERT_EQ(out.commands.size(), 2u);
    EXPECT_TRUE(std::holds_alternative<swim::KeyAdd>(out.commands[0]));
    const auto response = decodeSentResponse(out.commands[1]);
    EXPECT_EQ(response.flags, 0u);
    EXPECT_TRUE(decodeSerfKeyResponse(response.payload)->result);
}

TEST(SerfProtocol, IgnoresKeyQueriesForOtherNodes) {
    TestAgent agent;
    SerfQuery other = query("_serf_list-keys", 0);
    other.filters = {encodeNodeFilter({"x"})};
    EXPECT_TRUE(agent.receive(encode(other)).commands.empty());
}

TEST(SerfProtocol, RebroadcastsQueryForOtherNodesWithoutAck) {
    TestAgent agent;
    SerfQuery other = query("uptime", kSerfFlagAck);
    other.filters = {encodeNodeFilter({"x"})};
    const AppOutput out = agent.receive(encode(other));
    EXPECT_TRUE(out.commands.empty());
    EXPECT_FALSE(filterEvents<QueryReceived>(out).at(0).isAcked);
    EXPECT_EQ(agent.gossip(), std::vector<base::Bytes>{encode(other)});
}

TEST(SerfProtocol, IgnoresQueryWithInvalidReplyAddress) {
    TestAgent agent;
    SerfQuery broken = query("_serf_ping", kSerfFlagAck);
    broken.addr = {1, 2, 3};
    EXPECT_TRUE(agent.receive(encode(broken)).commands.empty());
}

TEST(SerfProtocol, ForwardsRelays) {
    TestAgent agent;
    const base::Bytes inner = encode(SerfQueryResponse{1, 2, "x", 0, {}});
    const AppOutput out = agent.receive(encode(
        SerfRelay{base::toBytes(kQuerySource.ip.bytes()), kQuerySource.port, "", "asker", inner}));
    ASSERT_EQ(out.commands.size(), 1u);
    const auto& send = std::get<swim::SendToAddress>(out.commands[0]);
    EXPECT_EQ(send.to, kQuerySource);
    EXPECT_EQ(send.bytes, inner);
}

TEST(SerfProtocol, UpdatesCoordinateFromRtt) {
    TestAgent agent;
    const auto before = agent.serf.ackPayload();
    ASSERT_TRUE(before);
    EXPECT_TRUE(decodeAckPayload(*before));
    agent.handle(
        swim::ProbeAnswered{"x", swim::ProbeKind::Direct, 20ms, encodeAckPayload(Coordinate{})});
    EXPECT_NE(agent.serf.ackPayload(), before);
}

TEST(SerfProtocol, LateAckDoesNotUpdateCoordinate) {
    TestAgent agent;
    const auto before = agent.serf.ackPayload();
    agent.handle(
        swim::ProbeAnswered{"x", swim::ProbeKind::Late, 2s, encodeAckPayload(Coordinate{})});
    EXPECT_EQ(agent.serf.ackPayload(), before);
}

TEST(SerfProtocol, TreatsOversizedUserEventAsRawMessage) {
    TestAgent agent;
    const SerfUserEvent event{5, "huge", base::Bytes(kMaxUserEventBytes, 'x'), false};
    const AppOutput out = agent.receive(encode(event));
    EXPECT_TRUE(filterEvents<UserEvent>(out).empty());
    EXPECT_EQ(filterEvents<AppMessage>(out).size(), 1u);
    EXPECT_FALSE(agent.serf.hasBroadcasts());
}

TEST(SerfProtocol, TruncatesLongQueryName) {
    TestAgent agent;
    const AppOutput out = agent.receive(encode(query(std::string(5000, 'q'), 0)));
    ASSERT_EQ(filterEvents<QueryReceived>(out).size(), 1u);
    EXPECT_LT(filterEvents<QueryReceived>(out).front().name.size(), 300u);
}

}  // namespace
}  // namespace swimscope::app_protocols
