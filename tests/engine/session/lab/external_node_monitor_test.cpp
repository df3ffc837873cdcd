#include "engine/session/lab/external_node_monitor.h"

#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"
#include "tests/engine/session/live/session_harness.h"

namespace swimscope::session {
namespace {

class ExternalNodeMonitorTest : public testing::Test {
protected:
    void SetUp() override {
        ASSERT_EQ(lab.error, "");
        ASSERT_TRUE(lab.awaitConverged(3));
        LiveSettings settings = memberSettings("outsider");
        settings.seeds = {lab.lab->frame()->joinInfo->address.toString()};
        external = std::make_unique<SessionHarness>(settings);
        ASSERT_EQ(external->error, "");
        ASSERT_TRUE(lab.eventually([](const LabFrame& frame) {
            return frame.externalNodes->lastPolled.size() == 1 &&
                   frame.externalNodes->lastPolled.contains(4);
        })) << "the external node was not polled";
    }
    /// Waits until the external node reports `subject` in the given state.
    bool externalReports(sim::HostId subject, swim::State state) {
        return lab.eventually([&](const LabFrame& frame) {
            const auto& states = frame.externalNodes->reportedStates;
            return std::find(states.begin(), states.end(), LabReportedState{4, subject, state}) !=
                   states.end();
        });
    }

    LiveLabHarness lab{liveLabSettings(3)};
    std::unique_ptr<SessionHarness> external;
};

TEST_F(ExternalNodeMonitorTest, ReportsMemberViewOfExternalNode) {
    EXPECT_TRUE(lab.eventually(
        [](const LabFrame& frame) { return frame.externalNodes->reportedStates.empty(); }));
    ASSERT_TRUE(lab.apply(sim::Kill{2}).ok);
    EXPECT_TRUE(externalReports(2, swim::State::Dead));
}

TEST_F(ExternalNodeMonitorTest, PollsIsolatedExternalNode) {
    ASSERT_TRUE(lab.apply(sim::Partition{{{4}}}).ok);
    // The external node may report host 1 as dead or not list it at all, because an isolated node
    // restarts with an empty member list.
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        const auto& states = frame.externalNodes->reportedStates;
        return std::any_of(states.begin(), states.end(), [](const LabReportedState& entry) {
            return entry.observer == 4 && entry.subject == 1;
        });
    }));
}

TEST_F(ExternalNodeMonitorTest, DiscardsViewOfStoppedExternalNode) {
    external.reset();
    EXPECT_TRUE(lab.eventually(
        [](const LabFrame& frame) { return frame.externalNodes->lastPolled.empty(); }));
}

}  // namespace
}  // namespace swimscope::session
