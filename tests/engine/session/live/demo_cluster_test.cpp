#include "engine/session/live/demo_cluster.h"

#include <gtest/gtest.h>

#include "tests/engine/session/live/session_harness.h"

namespace swimscope::session {
namespace {

LiveSettings demoSettings(std::size_t nodes) {
    LiveSettings settings = memberSettings("me");
    settings.bind.clear();
    settings.demoNodes = nodes;
    return settings;
}

TEST(DemoCluster, StartsNodesThatLocalNodeJoins) {
    SessionHarness session(demoSettings(3));
    ASSERT_EQ(session.error, "");
    for (const char* name : {"demo-1", "demo-2", "demo-3"}) {
        EXPECT_TRUE(session.awaitNode<swim::NodeJoined>(name)) << name;
        EXPECT_TRUE(session.awaitEvent<events::DemoNode>(
            [&](const events::DemoNode& node) { return node.name == name && node.running; }));
    }
    const auto* joined = session.awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "demo-1"; });
    EXPECT_TRUE(apps::readTags(joined->member.identity->meta()).contains("zone"));
}

TEST(DemoCluster, KilledNodeIsDetectedAndRestartsAtSameAddress) {
    SessionHarness session(demoSettings(3));
    const auto* before = session.awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "demo-2"; });
    ASSERT_TRUE(before);
    const base::Endpoint address = before->member.identity->address();
    EXPECT_TRUE(session.awaitNode<swim::NodeJoined>("demo-3"));
    EXPECT_TRUE(session.execute(KillNodeCommand{"demo-2"}).ok);
    EXPECT_FALSE(session.execute(KillNodeCommand{"demo-2"}).ok);
    EXPECT_TRUE(session.awaitNode<swim::NodeSuspected>("demo-2"));
    EXPECT_TRUE(session.awaitNode<swim::NodeDied>("demo-2"));
    session.clearEvents();
    EXPECT_TRUE(session.execute(RestartNodeCommand{"demo-2"}).ok);
    const auto* after = session.awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "demo-2"; });
    ASSERT_TRUE(after);
    EXPECT_EQ(after->member.identity->address(), address);
    EXPECT_FALSE(session.execute(RestartNodeCommand{"demo-2"}).ok);
    EXPECT_FALSE(session.execute(KillNodeCommand{"demo-9"}).ok);
}

TEST(DemoCluster, AcceptsExternalNodes) {
    SessionHarness session(demoSettings(2));
    const auto* started = session.awaitEvent<events::SessionStarted>();
    ASSERT_TRUE(started);
    LiveSettings outsider = memberSettings("outsider");
    outsider.seeds = {started->address.toString()};
    SessionHarness other(outsider);
    EXPECT_TRUE(other.awaitNode<swim::NodeJoined>("demo-2"));
    EXPECT_TRUE(session.awaitNode<swim::NodeJoined>("outsider"));
}

TEST(DemoCluster, StartsWithoutMergeFinding) {
    SessionHarness session(demoSettings(12));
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
