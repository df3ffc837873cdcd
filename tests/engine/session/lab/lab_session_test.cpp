#include <algorithm>

#include <gtest/gtest.h>

#include "tests/engine/session/lab/lab_harness.h"

namespace swimscope::session {
namespace {

TEST(LabSession, RunsAgainstWallClock) {
    LabSettings settings = LabHarness::small();
    settings.running = true;
    LabHarness lab(settings);
    ASSERT_TRUE(lab.lab) << lab.error;
    EXPECT_TRUE(lab.control(SetSpeed{100}).ok);
    const auto frame =
        lab.awaitFrame([](const LabFrame& now) { return now.now >= atSecond(5) && now.steps > 0; });
    EXPECT_GE(frame->now, atSecond(5));
    EXPECT_TRUE(frame->running);
    EXPECT_EQ(frame->speed, 100);
    EXPECT_TRUE(lab.control(PausePlayback{}).ok);
}

TEST(LabSession, SeekingIsDeterministic) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SeekTime{atSecond(20)}).ok);
    const auto there = lab.awaitFrameAt(atSecond(20))->hash;
    ASSERT_TRUE(lab.control(SeekTime{atSecond(3)}).ok);
    EXPECT_NE(lab.awaitFrameAt(atSecond(3))->hash, there);
    EXPECT_EQ(lab.awaitFrameAt(atSecond(3))->end, atSecond(20));
    ASSERT_TRUE(lab.control(SeekTime{atSecond(20)}).ok);
    EXPECT_EQ(lab.awaitFrameAt(atSecond(20))->hash, there);
}

TEST(LabSession, KillIsDetectedAndCanBeUndone) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SeekTime{atSecond(2)}).ok);
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 20}).ok);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* suspected = LabHarness::find<swim::NodeSuspected>(report);
        return suspected && suspected->member.name() == "n-0003" && report.observer == 0;
    }));
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        return LabHarness::find<swim::NodeDied>(report) != nullptr;
    }));
    const auto dead = lab.awaitFrame(
        [](const LabFrame& frame) { return frame.nodes[2].reportedState == swim::State::Dead; });
    EXPECT_EQ(dead->nodes[2].truth, HostStatus::Killed);
    EXPECT_EQ(dead->nodes[2].reportedState, swim::State::Dead);
    EXPECT_TRUE(dead->canUndo);
    ASSERT_TRUE(lab.control(UndoAction{}).ok);
    const auto undone = lab.awaitFrameAt(atSecond(2));
    EXPECT_EQ(undone->nodes[2].truth, HostStatus::Running);
    EXPECT_EQ(undone->branches->size(), 2u);
    EXPECT_TRUE(undone->canRedo);
}

TEST(LabSession, StepsOneEvent) {
    LabHarness lab;
    for (std::uint64_t steps = 1; steps <= 5; ++steps) {
        ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::Event, 1}).ok);
        EXPECT_EQ(
            lab.awaitFrame([steps](const LabFrame& frame) { return frame.steps >= steps; })->steps,
            steps);
    }
}

TEST(LabSession, SavedRunReplaysIdentically) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SeekTime{atSecond(2)}).ok);
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(SeekTime{atSecond(15)}).ok);
    ASSERT_TRUE(lab.control(RenameBranch{1, "kill third node"}).ok);
    ASSERT_TRUE(lab.control(sim::StartComparison{{{"indirectChecks", "0"}}}).ok);
    std::string text;
    ASSERT_TRUE(lab.control(SaveRun{[&text](std::string saved) { text = std::move(saved); }}).ok);
    const auto hash = lab.awaitFrameAt(atSecond(15))->hash;

    LabSettings settings;
    settings.savedRun = text;
    LabHarness opened(settings);
    ASSERT_TRUE(opened.lab) << opened.error;
    EXPECT_TRUE(opened.awaitReport([](const events::EventRecord& report) {
        const auto* notice = std::get_if<events::SessionNotice>(&report.event);
        return notice && notice->text.text().starts_with("The replay matches the saved run");
    }));
    ASSERT_TRUE(opened.awaitFrame([](const sim::LabFrame& frame) {
        return frame.comparison && !frame.seekProgress && frame.now == atSecond(0);
    }));
    ASSERT_TRUE(opened.control(SeekTime{atSecond(15)}).ok);
    const auto settled = opened.awaitFrameAt(atSecond(15));
    EXPECT_EQ(settled->hash, hash);
    ASSERT_EQ(settled->branches->size(), 1u);
    EXPECT_EQ(settled->branches->front().name, "kill third node");
}

TEST(LabSession, ReportsHashMismatchInSavedRun) {
    LabSettings settings;
    settings.savedRun =
        "swimscope run 1\nend 100 5s\nhash 0000000000000001\nscript\nnodes 4\ntiming local\n";
    LabHarness lab(settings);
    EXPECT_TRUE(lab.awaitReport([](const events::EventRecord& report) {
        const auto* notice = std::get_if<events::SessionNotice>(&report.event);
        return notice && notice->severity == events::SessionNotice::Severity::Error;
    }));
}

TEST(LabSession, ScriptErrorIncludesLineNumber) {
    LabSettings settings;
    settings.script = "nodes 4\nsing\n";
    EXPECT_TRUE(LabHarness(settings).error.starts_with("line 2: "));
    settings.script = "nodes 20000\n";
    EXPECT_EQ(LabHarness(settings).error, "a lab supports at most 10000 nodes");
}

}  // namespace
}  // namespace swimscope::session
