#include "engine/session/lab/live_lab_cluster.h"

#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"
#include "tests/engine/session/live/session_harness.h"

namespace swimscope::session {
namespace {

TEST(LiveCluster, NodesJoinOverRealSockets) {
    const LabSettings settings = liveLabSettings(4);
    LiveLabHarness lab(settings);
    ASSERT_EQ(lab.error, "");
    EXPECT_TRUE(lab.awaitConverged(4));
    const auto frame = lab.lab->frame();
    EXPECT_TRUE(frame->live);
    EXPECT_GT(frame->traffic.streams, 0u);
    EXPECT_TRUE(lab.eventually([](const LabFrame& now) { return now.traffic.datagrams > 0; }));
    std::set<std::uint16_t> ports;
    for (const LabIdentity& identity : *frame->identities) {
        EXPECT_EQ(identity.address.ip, base::IpAddress::parse(settings.bind));
        ports.insert(identity.address.port);
    }
    EXPECT_EQ(ports.size(), 4u);
}

TEST(LiveCluster, ExternalNodeJoinsAndIsDisplayed) {
    LiveLabHarness lab(liveLabSettings(3));
    ASSERT_EQ(lab.error, "");
    ASSERT_TRUE(lab.awaitConverged(3));
    LiveSettings outsider = memberSettings("outsider");
    outsider.seeds = {(*lab.lab->frame()->identities)[1].address.toString()};
    {
        SessionHarness other(outsider);
        ASSERT_EQ(other.error, "");
        EXPECT_TRUE(other.awaitNode<swim::NodeJoined>("n-0003"));
        ASSERT_TRUE(lab.awaitConverged(4));
        const auto frame = lab.lab->frame();
        EXPECT_TRUE(nodeAt(*frame, 4).external);
        EXPECT_EQ(nodeAt(*frame, 4).truth, HostStatus::Running);
        EXPECT_EQ((*frame->identities)[3].name, "outsider");
        EXPECT_FALSE(nodeAt(*frame, 1).external);
        EXPECT_TRUE(lab.eventually([](const LabFrame& now) {
            return std::any_of(
                now.messages.begin(), now.messages.end(),
                [](const LabMessage& message) { return message.from == 4 && message.to != 0; });
        })) << "packets from the external node must be shown in flight";
    }
    // The external node left gracefully when its session was destroyed.
    EXPECT_TRUE(lab.eventually(
        [](const LabFrame& frame) { return nodeAt(frame, 4).truth == HostStatus::Left; }));
}

TEST(LiveCluster, TwoLabsRunConcurrently) {
    LiveLabHarness first(liveLabSettings(3));
    LiveLabHarness other(liveLabSettings(3));
    ASSERT_EQ(first.error, "");
    ASSERT_EQ(other.error, "");
    EXPECT_TRUE(first.awaitConverged(3));
    EXPECT_TRUE(other.awaitConverged(3));
}

TEST(LiveCluster, FormsWithEncryptionAndLabel) {
    LabSettings settings = liveLabSettings(3);
    settings.keys = {base::Bytes(16, 0x2a)};
    settings.label = "class";
    LiveLabHarness lab(settings);
    ASSERT_EQ(lab.error, "");
    EXPECT_TRUE(lab.awaitConverged(3));
    const auto* started = lab.awaitReport([](const events::EventRecord& report) {
        return std::holds_alternative<events::SessionStarted>(report.event);
    });
    ASSERT_TRUE(started);
    EXPECT_TRUE(std::get<events::SessionStarted>(started->event).encrypted);
}

TEST(LiveCluster, SupportsPerNodeOptions) {
    LabSettings settings;
    settings.live = true;
    settings.script = "nodes 3\ntiming local\noption probeInterval 700ms for n-0002\n";
    LiveLabHarness lab(settings);
    ASSERT_EQ(lab.error, "");
    const auto probesEvery = [](const LabNode& node) {
        return node.nextProbe.value() - node.periodStart.value();
    };
    const auto frame = lab.awaitFrame([](const LabFrame& now) {
        return std::all_of(now.nodes.begin(), now.nodes.end(),
                           [](const LabNode& node) { return node.nextProbe.has_value(); });
    });
    EXPECT_EQ(probesEvery(nodeAt(*frame, 2)), std::chrono::milliseconds(700));
    EXPECT_NE(probesEvery(nodeAt(*frame, 3)), std::chrono::milliseconds(700));
}

TEST(LiveCluster, SupportsIpv6) {
    LabSettings settings = liveLabSettings(3);
    settings.bind = "::1";
    LiveLabHarness lab(settings);
    ASSERT_EQ(lab.error, "");
    EXPECT_TRUE(lab.awaitConverged(3));
    EXPECT_TRUE(lab.lab->frame()->identities->front().address.ip.isV6());
}

}  // namespace
}  // namespace swimscope::session
