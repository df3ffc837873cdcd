#include <gtest/gtest.h>

#include "engine/apps/app_protocol.h"
#include "tests/engine/session/live/session_harness.h"

namespace swimscope::session {
namespace {

LiveSettings labMemberSettings() {
    LiveSettings settings = memberSettings("me");
    settings.bind.clear();
    return settings;
}

TEST(JoinedLab, StartsNodesThatLocalNodeJoins) {
    SessionHarness session(3, labMemberSettings());
    ASSERT_EQ(session.error, "");
    for (const char* name : {"n-0001", "n-0002", "n-0003"}) {
        EXPECT_TRUE(session.awaitNode<swim::NodeJoined>(name)) << name;
    }
    const auto* joined = session.awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "n-0001"; });
    EXPECT_TRUE(apps::readTags(joined->member.identity->meta()).contains("zone"));
}

TEST(JoinedLab, KilledNodeIsDetectedAndRestartsAtSameAddress) {
    SessionHarness session(3, labMemberSettings());
    const auto* before = session.awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "n-0002"; });
    ASSERT_TRUE(before);
    const base::Endpoint address = before->member.identity->address();
    EXPECT_TRUE(session.awaitNode<swim::NodeJoined>("n-0003"));
    EXPECT_TRUE(session.execute(KillNodeCommand{"n-0002"}).ok);
    EXPECT_FALSE(session.execute(KillNodeCommand{"n-0002"}).ok);
    EXPECT_TRUE(session.awaitNode<swim::NodeSuspected>("n-0002"));
    EXPECT_TRUE(session.awaitNode<swim::NodeDied>("n-0002"));
    session.clearEvents();
    EXPECT_TRUE(session.execute(RestartNodeCommand{"n-0002"}).ok);
    const auto* after = session.awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "n-0002"; });
    ASSERT_TRUE(after);
    EXPECT_EQ(after->member.identity->address(), address);
    EXPECT_FALSE(session.execute(KillNodeCommand{"n-0009"}).ok);
}

TEST(JoinedLab, LocalNodeDiscoversAddedNode) {
    SessionHarness session(2, labMemberSettings());
    ASSERT_TRUE(session.awaitNode<swim::NodeJoined>("n-0002"));
    session.clearEvents();
    const swim::CommandId id =
        static_cast<Lab&>(*session).submitLabCommand(ApplyAction{sim::Fault(sim::AddHost{})});
    EXPECT_TRUE(session.awaitEvent<swim::CommandResult>(
        [id](const swim::CommandResult& result) { return result.id == id && result.ok; }));
    EXPECT_TRUE(session.awaitEvent<events::StatusUpdated>(
        [](const events::StatusUpdated& event) { return event.status->counts.alive == 4; }));
}

TEST(JoinedLab, EchoesMessagesAndBroadcasts) {
    LiveSettings settings = labMemberSettings();
    // With three nodes, local timing transmits a broadcast only twice, and both copies may reach
    // the same node. A higher limit includes a full gossip round, which reaches both peers.
    settings.tuneNode = [](swim::Options& node) { node.retransmitMult = 16; };
    SessionHarness session(2, settings);
    ASSERT_TRUE(session.awaitEvent<events::ConnectionState>([](const events::ConnectionState& now) {
        return now.kind == events::ConnectionState::Kind::Joined;
    }));
    const auto awaitEcho = [&session](std::string_view text, std::string_view sender) {
        return session.awaitEvent<apps::AppMessage>([&](const apps::AppMessage& message) {
            return base::asText(message.bytes) == text && message.sender == sender;
        });
    };
    const auto bytes = [](std::string_view text) { return base::toBytes(text); };
    session.submit(SendCommand{"n-0001", bytes("raw")});
    EXPECT_TRUE(awaitEcho("echo: raw", "n-0001"));
    for (int round = 0; round < 2; ++round) {
        session.clearEvents();
        session.submit(BroadcastCommand{bytes("raw to all")});
        EXPECT_TRUE(awaitEcho("echo: raw to all", "n-0001"));
        EXPECT_TRUE(awaitEcho("echo: raw to all", "n-0002"));
    }
    const std::string large(5000, 'x');
    session.submit(SendCommand{"n-0002", bytes(large)});
    EXPECT_TRUE(awaitEcho("echo: " + large, "n-0002"));
    session.submit(BroadcastCommand{bytes("all"), "text/plain", /*envelope=*/true});
    EXPECT_TRUE(awaitEcho("echo: all", "n-0001"));
    EXPECT_TRUE(awaitEcho("echo: all", "n-0002"));
}

TEST(JoinedLab, AcceptsExternalNodes) {
    SessionHarness session(2, labMemberSettings());
    const auto* started = session.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(started);
    LiveSettings outsider = memberSettings("outsider");
    outsider.seeds = {started->address.toString()};
    SessionHarness other(outsider);
    EXPECT_TRUE(other.awaitNode<swim::NodeJoined>("n-0002"));
    EXPECT_TRUE(session.awaitNode<swim::NodeJoined>("outsider"));
}

TEST(JoinedLab, StartsWithoutMergeFinding) {
    SessionHarness session(12, labMemberSettings());
    const auto* whole = session.awaitEvent<events::StatusUpdated>(
        [](const events::StatusUpdated& event) { return event.status->counts.alive == 13; });
    ASSERT_TRUE(whole);
    for (const diagnosis::Finding& finding : whole->status->findings) {
        EXPECT_NE(finding.cause, diagnosis::CauseCode::Merged) << finding.text.english();
    }
    for (const auto& node : whole->status->members) {
        EXPECT_TRUE(node.isSwimscopeNode() || !node.joinedAt()) << node.name();
    }
}

}  // namespace
}  // namespace swimscope::session
