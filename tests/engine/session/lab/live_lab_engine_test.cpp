#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"

namespace swimscope::session {
namespace {

std::string labError(LabSettings settings) {
    const base::Status status = validateLab(settings);
    return status ? std::string() : status.error().text();
}

TEST(LiveLabEngine, ReportsJoinAddress) {
    LiveLabHarness lab(liveLabSettings(2));
    ASSERT_EQ(lab.error, "");
    const std::string address = (*lab.lab->frame()->identities)[0].address.toString();
    EXPECT_TRUE(lab.awaitReport([&](const events::EventRecord& report) {
        const auto* started = std::get_if<events::SessionStarted>(&report.event);
        return started && started->address.toString() == address;
    }));
    EXPECT_TRUE(lab.awaitReport([&](const events::EventRecord& report) {
        const auto* notice = std::get_if<events::SessionNotice>(&report.event);
        return notice && notice->text.find("started at " + address) != std::string::npos;
    }));
}

TEST(LiveLabEngine, DefaultsToTenNodes) {
    LabSettings settings;
    settings.live = true;
    LiveLabHarness lab(settings);
    ASSERT_EQ(lab.error, "");
    EXPECT_EQ(lab.lab->frame()->nodes.size(), 10u);
}

TEST(LiveLabEngine, ScriptMayOnlyDescribeCluster) {
    LabSettings settings;
    settings.live = true;
    settings.script = "nodes 3\ntiming local\n";
    EXPECT_EQ(labError(settings), "");
    settings.script += "at 1s kill n-0001\n";
    EXPECT_NE(labError(settings), "");
    settings.script = "nodes 61\n";
    EXPECT_EQ(labError(settings), "a live lab supports at most 60 nodes, excluding external nodes");
}

TEST(LiveLabEngine, RejectsSavedRunAndUnknownApp) {
    LabSettings settings = liveLabSettings();
    settings.app = "klingon";
    EXPECT_EQ(labError(settings),
              "invalid application \"klingon\": a live lab supports plain or serf");
    settings = liveLabSettings();
    settings.savedRun = "anything";
    EXPECT_NE(labError(settings), "");
}

TEST(LiveLabEngine, AllNodesViewpointReportsObserverIds) {
    LiveLabHarness lab(liveLabSettings(3));
    ASSERT_EQ(lab.error, "");
    ASSERT_TRUE(lab.awaitConverged(3));
    ASSERT_TRUE(lab.apply(sim::Kill{3}).ok);
    for (const events::ObserverId observer : {1u, 2u}) {
        EXPECT_TRUE(lab.awaitReport([observer](const events::EventRecord& report) {
            const auto* died = LabHarness::find<swim::NodeDied>(report);
            return died && report.observer == observer && died->member.name() == "n-0003";
        }));
    }
}

TEST(LiveLabEngine, SingleViewpointIsObserverZero) {
    LiveLabHarness lab(liveLabSettings(3));
    ASSERT_EQ(lab.error, "");
    ASSERT_TRUE(lab.awaitConverged(3));
    ASSERT_TRUE(lab.control(SetViewpoint{2}).ok);
    ASSERT_TRUE(lab.apply(sim::Kill{3}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* died = LabHarness::find<swim::NodeDied>(report);
        return died && report.observer == 0 && died->member.name() == "n-0003";
    }));
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        return std::holds_alternative<events::NodeMetrics>(report.event);
    }));
}

}  // namespace
}  // namespace swimscope::session
