#include <gtest/gtest.h>

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "tests/engine/node/app_protocols/serf/serf_agent.h"
#include "tests/engine/node/app_protocols/vectors.h"

namespace swimscope::app_protocols {
namespace {

TEST(SerfProtocol, LocalStateIncludesClocks) {
    TestAgent agent;
    agent.receive(encode(SerfJoin{20, "x"}));
    agent.receive(encode(SerfUserEvent{30, "e", {}, false}));
    const auto state = decodeSerfPushPull(agent.serf.localState(/*join=*/false));
    ASSERT_TRUE(state);
    EXPECT_EQ(state->ltime, 21u);
    EXPECT_EQ(state->eventLTime, 31u);
    EXPECT_EQ(state->queryLTime, 1u);
}

TEST(SerfProtocol, MergeUpdatesClocksStatusesAndEvents) {
    TestAgent agent;
    agent.serf.mergeRemoteState(serfVectors("head")["push-pull"], /*join=*/true);
    const AppOutput out = agent.handle(swim::PushPullDone{kQuerySource, false, false, 2, 0});
    ASSERT_EQ(filterEvents<UserEvent>(out).size(), 2u);
    EXPECT_EQ(filterEvents<UserEvent>(out)[0].name, "deploy");
    EXPECT_TRUE(filterEvents<UserEvent>(out)[0].historical);
    EXPECT_GE(decodeSerfPushPull(agent.serf.localState(false))->ltime, 12u);
    // Events learned from a push/pull state are not rebroadcast.
    for (const auto& message : agent.gossip()) {
        EXPECT_NE(message[0], 3);
    }
    agent.serf.mergeRemoteState(serfVectors("head")["push-pull"], /*join=*/false);
    EXPECT_TRUE(filterEvents<UserEvent>(agent.handle(swim::HealthChanged{})).empty());
}

TEST(SerfProtocol, MergeAdvancesEachClockToItsRemoteValue) {
    TestAgent agent;
    SerfPushPull remote;
    remote.ltime = 20;
    remote.eventLTime = 3000;
    remote.queryLTime = 400;
    agent.serf.mergeRemoteState(encode(remote), /*join=*/false);
    const auto state = decodeSerfPushPull(agent.serf.localState(/*join=*/false));
    ASSERT_TRUE(state);
    EXPECT_EQ(state->ltime, 20u);
    EXPECT_EQ(state->eventLTime, 3000u);
    EXPECT_EQ(state->queryLTime, 400u);
}

TEST(SerfProtocol, MergeDoesNotRebroadcastLeftMembers) {
    TestAgent agent;
    SerfPushPull state;
    state.ltime = 20;
    state.statusLTimes = {{"us", 3}, {"x", 5}, {"stranger", 7}};
    state.leftMembers = {"x", "stranger"};
    for (std::uint64_t round = 0; round < 3; ++round) {
        agent.serf.mergeRemoteState(encode(state), /*join=*/false);
        EXPECT_EQ(agent.status("x"), "leaving");
        EXPECT_FALSE(agent.serf.hasBroadcasts()) << round;
        ++state.statusLTimes["x"];
        ++state.statusLTimes["stranger"];
    }
}

TEST(SerfProtocol, PushPullPropagatesMissedLeave) {
    TestAgent agent;
    agent.receive(encode(SerfLeave{9, "x", false}));
    agent.handle(swim::NodeLeft{TestAgent::member("x")});
    TestAgent other;
    other.handle(swim::NodeLeft{TestAgent::member("x")});
    EXPECT_EQ(other.status("x"), "failed");
    // Repeated push/pulls must not change the status time, which is the Lamport time of the leave
    // intent.
    for (int round = 0; round < 3; ++round) {
        other.serf.mergeRemoteState(agent.serf.localState(false), /*join=*/false);
        agent.serf.mergeRemoteState(other.serf.localState(false), /*join=*/false);
        EXPECT_EQ(other.status("x"), "left");
        EXPECT_EQ(other.serf.members().statusLTime("x"), 9u);
        EXPECT_EQ(agent.serf.members().statusLTime("x"), 9u);
    }
}

TEST(SerfProtocol, LocalStateOmitsPrunedMembers) {
    TestAgent agent;
    agent.handle(swim::NodeLeft{TestAgent::member("x")});
    agent.receive(encode(SerfLeave{9, "x", /*prune=*/true}));
    EXPECT_TRUE(decodeSerfPushPull(agent.serf.localState(false))->leftMembers.empty());
    agent.handle(swim::NodeJoined{TestAgent::member("x")});
    agent.receive(encode(SerfLeave{12, "x", /*prune=*/false}));
    agent.handle(swim::NodeLeft{TestAgent::member("x")});
    EXPECT_EQ(decodeSerfPushPull(agent.serf.localState(false))->leftMembers.size(), 1u);
}

TEST(SerfProtocol, RefutesBeingListedAsLeft) {
    TestAgent agent;
    SerfPushPull state;
    state.statusLTimes = {{"us", 9}};
    state.leftMembers = {"us"};
    agent.serf.mergeRemoteState(encode(state), /*join=*/false);
    const auto gossip = agent.gossip();
    ASSERT_EQ(gossip.size(), 1u);
    EXPECT_EQ(gossip[0][0], static_cast<std::uint8_t>(SerfType::Join));
}

TEST(SerfProtocol, IgnoresMalformedRemoteState) {
    TestAgent agent;
    agent.serf.mergeRemoteState(bytesFromHex("0286aa"), /*join=*/true);
    EXPECT_EQ(decodeSerfPushPull(agent.serf.localState(false))->ltime, 1u);
}

}  // namespace
}  // namespace swimscope::app_protocols
