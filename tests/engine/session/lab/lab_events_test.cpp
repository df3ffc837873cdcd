#include <gtest/gtest.h>

#include "engine/session/lab/lab_engine.h"
#include "tests/engine/session/lab/lab_harness.h"

namespace swimscope::session {
namespace {

template <typename Event>
const Event* findEvent(const events::EventRecord& report) {
    return std::get_if<Event>(&report.event);
}

TEST(LabEvents, SeekReportsStartOfUndoneEvents) {
    LabHarness lab;
    const auto awaitSeekEvent = [&lab]() -> const events::ViewpointChanged* {
        const auto* report = lab.awaitReport([](const events::EventRecord& record) {
            const auto* change = findEvent<events::ViewpointChanged>(record);
            return change != nullptr && change->reason == events::ViewpointChanged::Reason::Jump;
        });
        return report != nullptr ? findEvent<events::ViewpointChanged>(*report) : nullptr;
    };
    lab.control(PausePlayback{});
    ASSERT_TRUE(lab.control(SeekTime{atSecond(4)}).ok);
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 6}).ok);
    lab.reports.clear();
    ASSERT_TRUE(lab.control(SeekTime{atSecond(7)}).ok);
    ASSERT_NE(awaitSeekEvent(), nullptr);
    EXPECT_EQ(awaitSeekEvent()->undoneFrom, atSecond(7) + std::chrono::nanoseconds(1));
    EXPECT_EQ(awaitSeekEvent()->name, "n-0001");
    lab.reports.clear();
    // Undoing the kill rewrites the run's history from the time of the kill, so the lab must report
    // a seek.
    ASSERT_TRUE(lab.control(UndoAction{}).ok);
    ASSERT_NE(awaitSeekEvent(), nullptr);
    EXPECT_EQ(awaitSeekEvent()->undoneFrom, atSecond(4));
}

TEST(LabEvents, ReportsViewpointChanges) {
    LabHarness lab;
    lab.control(PausePlayback{});
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::AddHost{})}).ok);
    lab.reports.clear();
    const auto awaitViewpoint = [&lab](const std::string& name) {
        const auto* report = lab.awaitReport([&name](const events::EventRecord& record) {
            const auto* change = findEvent<events::ViewpointChanged>(record);
            return change != nullptr && change->name == name;
        });
        lab.reports.clear();
        return report != nullptr;
    };
    ASSERT_TRUE(lab.control(SetViewpoint{9}).ok);
    EXPECT_TRUE(awaitViewpoint("n-0009"));
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{9})}).ok);
    EXPECT_TRUE(awaitViewpoint("n-0009"));
    ASSERT_TRUE(lab.control(UndoAction{}).ok);
    EXPECT_TRUE(awaitViewpoint("n-0009"));
    // The second undo removes the added node, which is the current viewpoint. The viewpoint must
    // fall back to all nodes, reported as an empty name.
    ASSERT_TRUE(lab.control(UndoAction{}).ok);
    EXPECT_TRUE(awaitViewpoint(""));
}

TEST(LabEvents, StepReportsMetricsAndStatus) {
    LabHarness lab;
    lab.control(PausePlayback{});
    lab.reports.clear();
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 2}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        return findEvent<events::NodeMetrics>(report) != nullptr;
    }));
    ASSERT_TRUE(lab.control(SetViewpoint{sim::kNoHost}).ok);
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    lab.reports.clear();
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 15}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* update = findEvent<events::StatusUpdated>(report);
        return update != nullptr && update->status->counts.dead == 1;
    }));
}

TEST(LabEvents, StatusFollowsViewpointNode) {
    LabHarness lab;
    lab.control(PausePlayback{});
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 15}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* update = findEvent<events::StatusUpdated>(report);
        return update != nullptr && update->isLabView && update->status->counts.dead == 1;
    }));
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* suspected = findEvent<diagnosis::SuspectedNode>(report);
        return suspected != nullptr && suspected->node == "n-0003";
    }));
}

}  // namespace
}  // namespace swimscope::session
