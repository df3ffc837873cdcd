#include "engine/monitor/session/live/join/join_state.h"

#include <gtest/gtest.h>

#include "engine/products/products.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;
using Kind = events::ConnectionState::Kind;

struct JoinStateTrackerTest : testing::Test {
    Kind after(base::Duration duration) {
        now += duration;
        tracker.update(now, inputs);
        return tracker.state().kind;
    }

    JoinStateTracker tracker;
    JoinStateInputs inputs;
    base::Instant now{};
};

TEST_F(JoinStateTrackerTest, ReportsEachStateOnceUntilJoined) {
    EXPECT_TRUE(tracker.update(now, inputs));
    EXPECT_FALSE(tracker.update(now + 1s, inputs));
    EXPECT_EQ(after(2s), Kind::Connecting);
    inputs.livePeers = 2;
    inputs.observers = 2;
    EXPECT_EQ(after(1s), Kind::Joining);
    inputs.listedBy = 2;
    EXPECT_EQ(after(1s), Kind::Joined);
    EXPECT_EQ(tracker.state().text.english(),
              "The local node is listed as alive by 2 of 2 polled nodes.");
    EXPECT_EQ(tracker.state().since, now);
}

TEST_F(JoinStateTrackerTest, RefusedWhenUnlistedForTooLong) {
    inputs.livePeers = 3;
    inputs.observers = 3;
    inputs.refusalAdvice = products::all().find("nomad").traits().join.refusalAdvice;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(JoinStateTracker::kRefusalTimeout), Kind::Refused);
    EXPECT_NE(tracker.state().text.english().find("Nomad admits only"), std::string::npos);
}

TEST_F(JoinStateTrackerTest, WaitsWhileNameIsListedAtOtherAddress) {
    inputs.livePeers = inputs.observers = 2;
    inputs.conflictAddress = base::Endpoint{base::IpAddress::v4(10, 0, 0, 9), 7946};
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(60s), Kind::Joining);
    EXPECT_NE(
        tracker.state().text.english().find("still list the local node's name at 10.0.0.9:7946"),
        std::string::npos);
    EXPECT_EQ(after(JoinStateTracker::kNameConflictTimeout), Kind::Refused);
    EXPECT_NE(tracker.state().text.english().find("is in use by the node at 10.0.0.9:7946"),
              std::string::npos);
}

TEST_F(JoinStateTrackerTest, SuspectedNodeStaysJoined) {
    inputs.livePeers = inputs.observers = inputs.listedBy = 3;
    EXPECT_EQ(after(0s), Kind::Joined);
    inputs.listedBy = 0;
    inputs.suspectedBy = 3;
    EXPECT_EQ(after(1s), Kind::Joined);
    EXPECT_EQ(after(JoinStateTracker::kRefusalTimeout), Kind::Joined);
    EXPECT_EQ(tracker.state().text.english(),
              "The local node is listed as alive by 0 of 3 polled nodes.");
}

TEST_F(JoinStateTrackerTest, NodeMarkedDeadIsNotRefused) {
    inputs.livePeers = inputs.observers = inputs.markedDeadBy = 3;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(60s), Kind::Joining);
    EXPECT_NE(tracker.state().text.english().find("marked dead by 3 of 3 nodes"),
              std::string::npos);
}

TEST_F(JoinStateTrackerTest, JoiningDuringInboundCheck) {
    inputs.checkingInbound = true;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_NE(tracker.state().text.english().find("Checking that nodes can ping this host"),
              std::string::npos);
}

TEST_F(JoinStateTrackerTest, ReportsRefusalReasonUntilPeersAppear) {
    inputs.refusal = base::phrase("The cluster is encrypted, but no gossip key is configured.");
    EXPECT_EQ(after(0s), Kind::Refused);
    EXPECT_EQ(tracker.state().text, *inputs.refusal);
    inputs.livePeers = inputs.observers = inputs.listedBy = 1;
    EXPECT_EQ(after(1s), Kind::Joined);
}

TEST_F(JoinStateTrackerTest, AloneWithoutPeersAndOfflineWithoutNetwork) {
    inputs.livePeers = inputs.observers = inputs.listedBy = 1;
    EXPECT_EQ(after(0s), Kind::Joined);
    inputs.livePeers = 0;
    EXPECT_EQ(after(1s), Kind::Alone);
    inputs.listedBy = 0;
    EXPECT_FALSE(tracker.update(now, inputs));
    inputs.online = false;
    EXPECT_EQ(after(1s), Kind::Offline);
    inputs.leaving = true;
    EXPECT_EQ(after(1s), Kind::Leaving);
    inputs.leaveSummary = base::phrase("Left the cluster.");
    EXPECT_EQ(after(1s), Kind::Left);
    EXPECT_EQ(tracker.state().text.english(), "Left the cluster.");
}

TEST_F(JoinStateTrackerTest, StaysJoiningWhenPeersCannotBePolled) {
    inputs.livePeers = 1;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(60s), Kind::Joining);
}

TEST_F(JoinStateTrackerTest, NodeThatRejectsThePeersThatListItIsJoined) {
    inputs.refusal = base::phrase("The cluster is not encrypted.");
    inputs.observers = 3;
    inputs.listedBy = 2;
    EXPECT_EQ(after(0s), Kind::Joined);
    EXPECT_EQ(tracker.state().text.english(),
              "2 of 3 nodes list the local node as alive, but the local node rejects all of them. "
              "The cluster is not encrypted.");
}

TEST_F(JoinStateTrackerTest, SuspicionThatCannotBeRefutedEndsTheMembership) {
    inputs.livePeers = inputs.observers = inputs.listedBy = 3;
    EXPECT_EQ(after(0s), Kind::Joined);
    inputs.listedBy = 0;
    inputs.suspectedBy = 3;
    inputs.unrefutable = true;
    EXPECT_EQ(after(1s), Kind::Joining);
    EXPECT_TRUE(tracker.state().text.english().starts_with(
        "The local node was suspected at the maximum incarnation"));
    inputs.suspectedBy = 0;
    EXPECT_EQ(after(JoinStateTracker::kRefusalTimeout), Kind::Joining);
}

}  // namespace
}  // namespace swimscope::session
