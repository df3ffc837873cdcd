#include "engine/session/live/command_runner.h"

#include <gtest/gtest.h>

#include "engine/dialect/member_role.h"
#include "engine/dialect/tags.h"
#include "tests/engine/session/live/watching.h"

namespace swimscope::session {
namespace {

struct Commands : testing::Test {
    Watched session{member("solo")};
};

TEST_F(Commands, MembersAnswersWithTheTableAndThenAnOutcome) {
    ASSERT_TRUE(session.awaitNode<swim::Joined>("solo"));
    const swim::Outcome outcome = session.ask(Members{});
    EXPECT_TRUE(outcome.ok);
    EXPECT_EQ(outcome.text, "1 member: 1 alive");
    const auto* roster = session.awaitEvent<observe::Roster>();
    ASSERT_TRUE(roster);
    EXPECT_EQ(roster->id, outcome.id);
    EXPECT_FALSE(roster->resync);
    ASSERT_EQ(roster->members.size(), 1u);
    EXPECT_EQ(roster->members[0].name(), "solo");
}

TEST_F(Commands, IdsCountFromOneInTheOrderOfTheCommands) {
    EXPECT_EQ(session->submit(Health{}), 1u);
    EXPECT_EQ(session->submit(Members{}), 2u);
    EXPECT_EQ(session.ask(Health{}).id, 3u);
}

TEST_F(Commands, HealthIsSaidInWords) {
    EXPECT_EQ(session.ask(Health{}).text, "health score 0 (healthy)");
}

TEST_F(Commands, HealthShowsEverythingThatIsCounted) {
    const swim::Outcome outcome = session.ask(Health{});
    const auto* traffic = session.awaitEvent<observe::NodeFigures>(
        [&](const observe::NodeFigures& t) { return t.id == outcome.id; });
    ASSERT_TRUE(traffic);
    EXPECT_EQ(traffic->members[0], 1u);
    EXPECT_EQ(traffic->counters->aliveTaken, 1u);
}

TEST_F(Commands, AnAddressCanBePinged) {
    const auto* started = session.awaitEvent<observe::Started>();
    ASSERT_TRUE(started);
    EXPECT_TRUE(session.ask(Ping{"solo", started->address.toString()}).ok);
    EXPECT_FALSE(session.ask(Ping{"other", started->address.toString()}).ok);
    EXPECT_FALSE(session.ask(Ping{"solo", "nonsense"}).ok);
}

TEST_F(Commands, VerificationAndAFirstKeyChangeWhileRunning) {
    EXPECT_EQ(session.ask(Verify{false, false}).text,
              "plaintext is accepted, what we send is not encrypted, once there is a key");
    EXPECT_TRUE(session.ask(Keys{Keys::Action::Add, base::Bytes(16, 7)}).ok);
    EXPECT_EQ(session.ask(Verify{true, true}).text,
              "plaintext is refused, what we send is encrypted");
}

TEST_F(Commands, AnUnknownNodeIsAFailureWithASentence) {
    EXPECT_FALSE(session.ask(Ping{"ghost"}).ok);
    EXPECT_FALSE(session.ask(Send{"ghost", base::toBytes("boo")}).ok);
    EXPECT_FALSE(session.ask(Send{"ghost", base::toBytes("boo"), "text/plain", false}).ok);
}

TEST_F(Commands, AJoinOfNobodyFails) {
    EXPECT_FALSE(session.ask(Join{{"127.0.0.1:1"}}).ok);
}

TEST_F(Commands, PlainHasNoUserEventsAndDemoCommandsNeedADemo) {
    EXPECT_FALSE(session.ask(UserEvent{"deploy", {}}).ok);
    EXPECT_FALSE(session.ask(DemoKill{"demo-1"}).ok);
    EXPECT_FALSE(session.ask(DemoRestart{"demo-1"}).ok);
}

/// A node of ours that speaks Serf and an agent: whoever does not say that it is ours.
struct SerfCommands : testing::Test {
    static LiveSettings serf(const std::string& name) {
        LiveSettings settings = member(name);
        settings.dialect = "serf";
        return settings;
    }
    LiveSettings joining() {
        LiveSettings settings = serf("agent");
        settings.tags = {{std::string(dialect::kSwimscopeTag), ""}};
        settings.allowServerTags = true;
        settings.seeds = {addressOf(session)};
        return settings;
    }
    SerfCommands() { EXPECT_TRUE(session.awaitNode<swim::Joined>("agent")); }
    Watched session{serf("ours")};
    Watched agent{joining()};
};

TEST_F(SerfCommands, AMessageThatAnAgentThrowsAwayIsNotSent) {
    const swim::Outcome outcome = session.ask(Send{"agent", base::toBytes("hello")});
    EXPECT_FALSE(outcome.ok);
    EXPECT_NE(outcome.text.find("event NAME"), std::string::npos) << outcome.text;
    for (const bool envelope : {false, true}) {
        const base::Bytes hello = base::toBytes("hello");
        EXPECT_FALSE(session.ask(Send{"agent", hello, "", /*reliable=*/true, envelope}).ok);
        EXPECT_FALSE(session.ask(Send{"agent", hello, "", /*reliable=*/false, envelope}).ok);
        EXPECT_FALSE(session.ask(Broadcast{hello, "", envelope}).ok);
    }
    EXPECT_TRUE(agent.awaitNode<swim::Joined>("ours"));
    EXPECT_TRUE(agent.ask(Send{"ours", base::toBytes("hello")}).ok) << "nodes of ours read it";
}

TEST_F(SerfCommands, AUserEventSaysHowManyItWasSentTo) {
    const swim::Outcome outcome = session.ask(UserEvent{"deploy", base::toBytes("v1"), true});
    EXPECT_TRUE(outcome.ok);
    EXPECT_EQ(outcome.reach, (swim::Reach{1, 1}));
    const auto* heard = agent.awaitEvent<dialect::UserEvent>();
    ASSERT_TRUE(heard);
    EXPECT_EQ(heard->name, "deploy");
    EXPECT_TRUE(heard->coalesce);
}

TEST_F(SerfCommands, UserEventsFollowTheApplicationOfThePeer) {
    const auto announce = [this](dialect::Tags tags) {
        session.forget();
        ASSERT_TRUE(agent.ask(SetMeta{dialect::encodeTagMap(tags)}).ok);
        ASSERT_TRUE(session.awaitNode<swim::Updated>("agent"));
    };
    announce({{"role", "node"}, {"dc", "dc1"}});
    EXPECT_TRUE(session.ask(UserEvent{"deploy", base::toBytes("v1")}).ok);
    const auto* received = agent.awaitEvent<dialect::UserEvent>();
    ASSERT_TRUE(received);
    EXPECT_TRUE(received->consul);
    EXPECT_EQ(received->name, "deploy");
    EXPECT_EQ(base::asText(received->payload), "v1");
    announce({{"role", "nomad"}, {"region", "global"}});
    EXPECT_FALSE(session.ask(UserEvent{"deploy", base::toBytes("v2")}).ok);
}

TEST_F(Commands, MetadataAndTagsAreAnnounced) {
    EXPECT_TRUE(session.ask(SetMeta{base::toBytes("hello")}).ok);
    EXPECT_FALSE(session.ask(SetMeta{base::Bytes(513, 'x')}).ok);
    EXPECT_FALSE(session.ask(SetTags{{{"a", "1"}}}).ok) << "free text would be lost";
    EXPECT_TRUE(session.ask(SetMeta{}).ok);
    EXPECT_TRUE(session.ask(SetTags{{{"a", "1"}, {"b", "2"}}}).ok);
    EXPECT_TRUE(session.ask(SetTags{{{"a", ""}}}).ok);
    session.forget();
    session.ask(Members{});
    const auto* roster = session.awaitEvent<observe::Roster>();
    ASSERT_TRUE(roster);
    const dialect::Tags tags = dialect::readTags(roster->members[0].identity->meta());
    EXPECT_EQ(tags.count("a"), 0u);
    EXPECT_EQ(tags.at("b"), "2");
    EXPECT_EQ(tags.count("swimscope"), 1u);
    EXPECT_FALSE(session.ask(SetTags{{{"swimscope", ""}}}).ok);
}

TEST_F(Commands, KeysAreCountedAndNeverShown) {
    EXPECT_EQ(session.ask(Keys{}).text, "no keys are installed, traffic is not encrypted");
    LiveSettings settings = member("locked");
    settings.keys = {base::Bytes(16, 7)};
    Watched locked(settings);
    EXPECT_EQ(locked.ask(Keys{}).text, "1 key is installed, the first encrypts");
    EXPECT_TRUE(locked.ask(Keys{Keys::Action::Add, base::Bytes(32, 8)}).ok);
    EXPECT_EQ(locked.ask(Keys{}).text, "2 keys are installed, the first encrypts");
    EXPECT_TRUE(locked.ask(Keys{Keys::Action::Use, base::Bytes(32, 8)}).ok);
    EXPECT_TRUE(locked.ask(Keys{Keys::Action::Remove, base::Bytes(16, 7)}).ok);
    EXPECT_FALSE(locked.ask(Keys{Keys::Action::Remove, base::Bytes(32, 8)}).ok);
}

TEST_F(Commands, TheRoomThatIsToldIsWhatABroadcastMayTake) {
    const auto* started = session.awaitEvent<observe::Started>();
    ASSERT_TRUE(started);
    const swim::PayloadLimits room = started->payloadLimits.envelope;
    EXPECT_GT(room.reliable, room.datagram);
    EXPECT_GT(room.datagram, room.bestEffort);
    const char* const type = "application/octet-stream";
    const std::size_t raw = started->payloadLimits.raw.broadcast;
    for (const auto& [limit, envelope] : {std::pair{room.broadcast, true}, std::pair{raw, false}}) {
        EXPECT_FALSE(session.ask(Broadcast{base::Bytes(limit + 1, 'x'), type, envelope}).ok);
        // Without peers the broadcast stays queued, so only its first outcome arrives.
        const swim::CommandId id =
            session->submit(Broadcast{base::Bytes(limit, 'x'), type, envelope});
        const auto* queued =
            session.awaitEvent<swim::Outcome>([&](const swim::Outcome& o) { return o.id == id; });
        ASSERT_TRUE(queued);
        EXPECT_TRUE(queued->ok);
    }
}

}  // namespace
}  // namespace swimscope::session
