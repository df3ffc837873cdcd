#include "engine/session/live/join_state.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;
using Kind = observe::ContactState::Kind;

struct Joining : testing::Test {
    Kind after(base::Duration duration) {
        now += duration;
        state.follow(now, facts);
        return state.state().kind;
    }

    JoinState state;
    JoinFacts facts;
    base::Instant now{};
};

TEST_F(Joining, GoesFromLookingToJoinedAndTellsEachStateOnce) {
    facts.asks = true;
    EXPECT_TRUE(state.follow(now, facts));
    EXPECT_FALSE(state.follow(now + 1s, facts));
    EXPECT_EQ(after(2s), Kind::Looking);
    facts.othersAlive = 2;
    facts.read = 2;
    EXPECT_EQ(after(1s), Kind::Joining);
    facts.listedBy = 2;
    EXPECT_EQ(after(1s), Kind::Joined);
    EXPECT_EQ(state.state().text.english(), "2 of 2 members that were read list us as alive.");
    EXPECT_EQ(state.state().since, now);
}

TEST_F(Joining, WhomNobodyListsForLongWasRefused) {
    facts.othersAlive = 3;
    facts.read = 3;
    facts.product = "Nomad";
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(JoinState::kRefusedAfter), Kind::Refused);
    EXPECT_NE(state.state().text.english().find("Nomad takes in only"), std::string::npos);
}

TEST_F(Joining, WhoseNameIsHeldForAnotherAddressWaits) {
    facts.othersAlive = facts.read = 2;
    facts.heldFor = base::Endpoint{base::IpAddress::v4(10, 0, 0, 9), 7946};
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(60s), Kind::Joining);
    EXPECT_NE(state.state().text.english().find("hold our name for 10.0.0.9:7946"),
              std::string::npos);
    EXPECT_EQ(after(JoinState::kNameIsTaken), Kind::Refused);
    EXPECT_NE(state.state().text.english().find("is taken by 10.0.0.9:7946"), std::string::npos);
}

TEST_F(Joining, WhomAllSuspectIsStillAMember) {
    facts.othersAlive = facts.read = facts.listedBy = 3;
    EXPECT_EQ(after(0s), Kind::Joined);
    facts.listedBy = 0;
    facts.suspectFor = 3;
    EXPECT_EQ(after(1s), Kind::Joined);
    EXPECT_EQ(after(JoinState::kRefusedAfter), Kind::Joined);
    EXPECT_EQ(state.state().text.english(), "0 of 3 members that were read list us as alive.");
}

TEST_F(Joining, WhomTheOthersHoldDeadIsNotRefused) {
    facts.othersAlive = facts.read = facts.deadFor = 3;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(60s), Kind::Joining);
    EXPECT_NE(state.state().text.english().find("3 of 3 members hold us dead"), std::string::npos);
}

TEST_F(Joining, WhoseNameAnswersElsewhereIsRefusedAtOnce) {
    facts.othersAlive = facts.read = 2;
    facts.heldFor = base::Endpoint{base::IpAddress::v4(10, 0, 0, 9), 7946};
    facts.name = "twin";
    facts.taken = true;
    EXPECT_EQ(after(0s), Kind::Refused);
    EXPECT_EQ(state.state().text.english(),
              "The name twin is taken by 10.0.0.9:7946. Join under another name.");
}

TEST_F(Joining, WhomNobodyCanPingDoesNotJoin) {
    facts.asks = true;
    facts.unreachable = true;
    EXPECT_EQ(after(0s), Kind::Refused);
    EXPECT_NE(state.state().text.english().find("cannot ping"), std::string::npos);
}

TEST_F(Joining, WhoIsToBePingedFirstStillJoins) {
    facts.asks = facts.tried = true;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_NE(state.state().text.english().find("asked to ping this computer"), std::string::npos);
}

TEST_F(Joining, WhomNoSeedTakesInIsRefusedForThatReasonUntilOthersAreThere) {
    facts.asks = true;
    facts.obstacle = base::sentence("The cluster is encrypted and we have no key.");
    EXPECT_EQ(after(0s), Kind::Refused);
    EXPECT_EQ(state.state().text, *facts.obstacle);
    facts.othersAlive = facts.read = facts.listedBy = 1;
    EXPECT_EQ(after(1s), Kind::Joined);
}

TEST_F(Joining, WhoLosesAllIsAloneAndWithoutANetworkOffline) {
    facts.othersAlive = facts.read = facts.listedBy = 1;
    facts.asks = true;
    EXPECT_EQ(after(0s), Kind::Joined);
    facts.othersAlive = 0;
    EXPECT_EQ(after(1s), Kind::Alone);
    facts.online = false;
    EXPECT_EQ(after(1s), Kind::Offline);
    facts.leaving = true;
    EXPECT_EQ(after(1s), Kind::Leaving);
    facts.left = true;
    EXPECT_EQ(after(1s), Kind::Left);
    EXPECT_EQ(state.state().text.english(), "The others know that we have left.");
}

TEST_F(Joining, WhoWasNeverInHasNobodyToTell) {
    facts.asks = true;
    EXPECT_EQ(after(0s), Kind::Looking);
    facts.leaving = true;
    EXPECT_EQ(after(1s), Kind::Leaving);
    facts.left = true;
    EXPECT_EQ(after(1s), Kind::Left);
    EXPECT_TRUE(state.isOutside());
    EXPECT_EQ(state.state().text.english(), "We were no member, so there was nobody to tell.");
}

TEST_F(Joining, WhoseTablesCannotBeReadMayListUs) {
    facts.othersAlive = 1;
    EXPECT_EQ(after(0s), Kind::Joining);
    EXPECT_EQ(after(60s), Kind::Joining);
}

}  // namespace
}  // namespace swimscope::session
