#include "engine/monitor/session/live/command_runner.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/products/products.h"
#include "tests/engine/monitor/session/live/session_harness.h"

namespace swimscope::session {
namespace {

struct Commands : testing::Test {
    SessionHarness session{memberSettings("solo")};
};

TEST_F(Commands, MembersReportsListingThenResult) {
    ASSERT_TRUE(session.awaitNode<swim::NodeJoined>("solo"));
    const swim::CommandResult result = session.execute(MembersCommand{});
    EXPECT_TRUE(result.ok);
    EXPECT_EQ(result.text, "1 node: 1 alive");
    const auto* listing = session.awaitEvent<events::MemberListing>();
    ASSERT_TRUE(listing);
    EXPECT_EQ(listing->id, result.id);
    ASSERT_EQ(listing->members.size(), 1u);
    EXPECT_EQ(listing->members[0].name(), "solo");
}

TEST_F(Commands, CommandIdsIncreaseFromOne) {
    EXPECT_EQ(session->submit(HealthCommand{}), 1u);
    EXPECT_EQ(session->submit(MembersCommand{}), 2u);
    EXPECT_EQ(session.execute(HealthCommand{}).id, 3u);
}

TEST_F(Commands, HealthReportsScore) {
    EXPECT_EQ(session.execute(HealthCommand{}).text, "Health score: 0 (healthy)");
}

TEST_F(Commands, HealthReportsAllCounters) {
    const swim::CommandResult result = session.execute(HealthCommand{});
    const auto* metrics = session.awaitEvent<events::NodeMetrics>(
        [&](const events::NodeMetrics& t) { return t.id == result.id; });
    ASSERT_TRUE(metrics);
    EXPECT_EQ(metrics->members[0], 1u);
    EXPECT_EQ(metrics->counters->aliveApplied, 1u);
}

TEST_F(Commands, PingsExplicitAddress) {
    const auto* started = session.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(started);
    EXPECT_TRUE(session.execute(PingCommand{"solo", started->address.toString()}).ok);
    EXPECT_FALSE(session.execute(PingCommand{"other", started->address.toString()}).ok);
    EXPECT_FALSE(session.execute(PingCommand{"solo", "nonsense"}).ok);
}

TEST_F(Commands, ChangesVerificationAndAddsFirstKey) {
    EXPECT_EQ(session.execute(SetVerificationCommand{false, false}).text,
              "Incoming plaintext: accepted, outgoing traffic: not encrypted (takes effect when a "
              "key is installed)");
    EXPECT_TRUE(session.execute(KeysCommand{KeysCommand::Action::Add, base::Bytes(16, 7)}).ok);
    EXPECT_EQ(session.execute(SetVerificationCommand{true, true}).text,
              "Incoming plaintext: rejected, outgoing traffic: encrypted");
}

TEST_F(Commands, FailsForUnknownNode) {
    EXPECT_FALSE(session.execute(PingCommand{"ghost"}).ok);
    EXPECT_FALSE(session.execute(SendCommand{"ghost", base::toBytes("boo")}).ok);
    EXPECT_FALSE(
        session.execute(SendCommand{"ghost", base::toBytes("boo"), "text/plain", false}).ok);
}

TEST_F(Commands, JoinFailsForUnreachableSeed) {
    EXPECT_FALSE(session.execute(JoinCommand{{"127.0.0.1:1"}}).ok);
}

TEST_F(Commands, RejectsUserEventInPlainSession) {
    EXPECT_FALSE(session.execute(UserEventCommand{"deploy", {}}).ok);
}

/// Fixture with a Swimscope node that uses Serf, and a second node that poses as a regular Serf
/// agent.
struct SerfCommands : testing::Test {
    static LiveSettings serf(const std::string& name) {
        LiveSettings settings = memberSettings(name);
        settings.app = "serf";
        return settings;
    }
    LiveSettings agentSettings() {
        LiveSettings settings = serf("agent");
        settings.tags = {{std::string(app_protocols::kSwimscopeTag), ""}};
        settings.allowServerTags = true;
        settings.seeds = {addressOf(session)};
        return settings;
    }
    SerfCommands() {
        EXPECT_TRUE(session.awaitNode<swim::NodeJoined>("agent"));
        // The agent drops the gossip of a node that it does not list yet.
        EXPECT_TRUE(agent.awaitNode<swim::NodeJoined>("local"));
    }
    SessionHarness session{serf("local")};
    SessionHarness agent{agentSettings(), withoutClusterRole()};
};

TEST_F(SerfCommands, RejectsMessageThatAgentWouldDiscard) {
    const swim::CommandResult result =
        session.execute(SendCommand{"agent", base::toBytes("hello")});
    EXPECT_FALSE(result.ok);
    EXPECT_NE(result.text.find("Send a user event"), std::string::npos) << result.text;
    for (const bool envelope : {false, true}) {
        const base::Bytes hello = base::toBytes("hello");
        EXPECT_FALSE(
            session.execute(SendCommand{"agent", hello, "", /*reliable=*/true, envelope}).ok);
        EXPECT_FALSE(
            session.execute(SendCommand{"agent", hello, "", /*reliable=*/false, envelope}).ok);
        EXPECT_FALSE(session.execute(BroadcastCommand{hello, "", envelope}).ok);
    }
    EXPECT_TRUE(agent.execute(SendCommand{"local", base::toBytes("hello")}).ok)
        << "Swimscope nodes accept direct messages";
}

TEST_F(SerfCommands, QueryListsNodesWithoutReplyAfterTimeout) {
    const swim::CommandResult result = session.execute(QueryCommand{
        {.name = "load", .nodes = {"gone"}, .timeout = std::chrono::milliseconds(50)}});
    EXPECT_FALSE(result.ok);
    EXPECT_EQ(result.text, "0 of 1 node acknowledged, 0 responded; no response from gone");
    EXPECT_TRUE(session.awaitEvent<events::MessageRecord>([&](const auto& query) {
        return query.commandId == result.id && !query.isPending && !query.hasFailed();
    }));
    EXPECT_EQ(agent.awaitEvent<events::MessageRecord>()->header->name, "load");
}

TEST_F(SerfCommands, RawMessageNamesTheOnlyPossibleSender) {
    EXPECT_TRUE(agent.execute(SendCommand{"local", base::toBytes("hello")}).ok);
    EXPECT_EQ(session.awaitEvent<events::MessageRecord>()->origin(), "agent");

    LiveSettings settings = agentSettings();
    settings.name = "neighbor";
    SessionHarness neighbor(settings);
    ASSERT_TRUE(session.awaitNode<swim::NodeJoined>("neighbor"));
    for (const bool reliable : {true, false}) {
        session.clearEvents();
        EXPECT_TRUE(agent.execute(SendCommand{"local", base::toBytes("hi"), "", reliable}).ok);
        EXPECT_EQ(session.awaitEvent<events::MessageRecord>()->senders.at(0).node,
                  reliable ? "" : "agent");
    }
}

TEST_F(SerfCommands, UserEventReportsRecipientCount) {
    const swim::CommandResult result =
        session.execute(UserEventCommand{"deploy", base::toBytes("v1"), true});
    EXPECT_TRUE(result.ok);
    EXPECT_EQ(result.coverage, (swim::BroadcastCoverage{1, 1}));
    const auto* received = agent.awaitEvent<events::MessageRecord>();
    ASSERT_TRUE(received);
    EXPECT_EQ(received->header->name, "deploy");
    EXPECT_TRUE(received->header->coalesce);
}

TEST_F(SerfCommands, UserEventsFollowTheApplicationOfThePeer) {
    const auto announce = [this](app_protocols::Tags tags) {
        session.clearEvents();
        ASSERT_TRUE(agent.execute(SetMetaCommand{app_protocols::encodeTagMap(tags)}).ok);
        ASSERT_TRUE(session.awaitNode<swim::NodeUpdated>("agent"));
    };
    announce({{"role", "node"}, {"dc", "dc1"}});
    EXPECT_TRUE(session.execute(UserEventCommand{"deploy", base::toBytes("v1")}).ok);
    const auto* received = agent.awaitEvent<events::MessageRecord>();
    ASSERT_TRUE(received);
    // The recipient sees no Consul agent, so it leaves the event in Consul's envelope.
    app_protocols::UserEvent event{received->header->name, *received->payload};
    EXPECT_EQ(event.name, "consul:event:deploy");
    products::all().find("consul").unwrapEvent(event);
    EXPECT_EQ(event.name, "deploy");
    EXPECT_EQ(base::asText(event.payload), "v1");
    announce({{"role", "nomad"}, {"region", "global"}});
    EXPECT_FALSE(session.execute(UserEventCommand{"deploy", base::toBytes("v2")}).ok);
}

TEST_F(Commands, MetadataAndTagsAreAnnounced) {
    EXPECT_TRUE(session.execute(SetMetaCommand{base::toBytes("hello")}).ok);
    EXPECT_FALSE(session.execute(SetMetaCommand{base::Bytes(513, 'x')}).ok);
    EXPECT_FALSE(session.execute(SetTagsCommand{{{"a", "1"}}}).ok) << "free text would be lost";
    EXPECT_TRUE(session.execute(SetMetaCommand{}).ok);
    EXPECT_TRUE(session.execute(SetTagsCommand{{{"a", "1"}, {"b", "2"}}}).ok);
    EXPECT_TRUE(session.execute(SetTagsCommand{{{"a", ""}}}).ok);
    session.clearEvents();
    session.execute(MembersCommand{});
    const auto* listing = session.awaitEvent<events::MemberListing>();
    ASSERT_TRUE(listing);
    const app_protocols::Tags tags = app_protocols::readTags(listing->members[0].identity->meta());
    EXPECT_EQ(tags.count("a"), 0u);
    EXPECT_EQ(tags.at("b"), "2");
    EXPECT_EQ(tags.count("swimscope"), 1u);
    EXPECT_FALSE(session.execute(SetTagsCommand{{{"swimscope", ""}}}).ok);
}

TEST_F(Commands, RejectsAKeyInPlaceOfAnAddress) {
    const std::string key = "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0";
    JoinCommand join;
    join.seeds = {key};
    poller::CheckEndpoint check;
    check.address = key;
    for (const SessionCommand& command :
         {SessionCommand(join), SessionCommand(poller::PollerCommand(check)),
          SessionCommand(poller::PollerCommand(poller::FetchMembers{key}))}) {
        const auto result = session.execute(command);
        EXPECT_FALSE(result.ok);
        EXPECT_NE(std::string(result.text).find("not a gossip key"), std::string::npos);
    }
}

TEST_F(Commands, KeysAreCountedButNotPrinted) {
    EXPECT_EQ(session.execute(KeysCommand{}).text, "No keys installed. Traffic is not encrypted.");
    LiveSettings settings = memberSettings("locked");
    settings.keys = {base::Bytes(16, 7)};
    SessionHarness locked(settings);
    EXPECT_EQ(locked.execute(KeysCommand{}).text, "1 key, with the fingerprint d761 (primary)");
    EXPECT_TRUE(locked.execute(KeysCommand{KeysCommand::Action::Add, base::Bytes(32, 8)}).ok);
    EXPECT_EQ(locked.execute(KeysCommand{}).text,
              "2 keys, with the fingerprints d761 (primary) and 2578");
    EXPECT_TRUE(locked.execute(KeysCommand{KeysCommand::Action::Use, base::Bytes(32, 8)}).ok);
    EXPECT_TRUE(locked.execute(KeysCommand{KeysCommand::Action::Remove, base::Bytes(16, 7)}).ok);
    EXPECT_FALSE(locked.execute(KeysCommand{KeysCommand::Action::Remove, base::Bytes(32, 8)}).ok);
}

TEST_F(Commands, BroadcastLimitMatchesReportedLimit) {
    const auto* started = session.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(started);
    const swim::PayloadLimits limits = started->payloadLimits.envelope;
    EXPECT_GT(limits.reliable, limits.datagram);
    EXPECT_GT(limits.datagram, limits.bestEffort);
    const char* const type = "application/octet-stream";
    const std::size_t raw = started->payloadLimits.raw.broadcast;
    for (const auto& [limit, envelope] :
         {std::pair{limits.broadcast, true}, std::pair{raw, false}}) {
        EXPECT_FALSE(
            session.execute(BroadcastCommand{base::Bytes(limit + 1, 'x'), type, envelope}).ok);
        // A payload of exactly the limit must be accepted. Without peers the broadcast stays queued
        // and never gets a final result, so wait for the intermediate result instead of calling
        // execute().
        const swim::CommandId id =
            session->submit(BroadcastCommand{base::Bytes(limit, 'x'), type, envelope});
        const auto* queued = session.awaitEvent<swim::CommandResult>(
            [&](const swim::CommandResult& o) { return o.id == id; });
        ASSERT_TRUE(queued);
        EXPECT_TRUE(queued->ok);
    }
}

}  // namespace
}  // namespace swimscope::session
