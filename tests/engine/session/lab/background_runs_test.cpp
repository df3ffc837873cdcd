#include "engine/session/lab/background_runs.h"

#include <gtest/gtest.h>

#include "tests/engine/session/lab/lab_harness.h"

namespace swimscope::session {
namespace {

bool comparisonCaughtUp(const LabFrame& frame) {
    return frame.comparison != nullptr && frame.comparison->variant.now.at == frame.now &&
           frame.comparison->baseline.now.at == frame.now;
}

TEST(BackgroundRuns, StartsAndStopsComparison) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 30}).ok);
    ASSERT_TRUE(lab.control(StartComparison{{{"suspicionMult", "9"}}}).ok);
    const auto frame = lab.awaitFrame(comparisonCaughtUp);
    ASSERT_TRUE(comparisonCaughtUp(*frame));
    EXPECT_EQ(frame->comparison->differences.size(), 1u);
    EXPECT_EQ(frame->comparison->variant.detections.size(), 1u);
    ASSERT_TRUE(lab.control(StopComparison{}).ok);
    EXPECT_FALSE(lab.awaitFrame([](const LabFrame& now) { return !now.comparison; })->comparison);
}

TEST(BackgroundRuns, ComparisonRewindsWithMainRun) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 30}).ok);
    ASSERT_TRUE(lab.control(StartComparison{{{"suspicionMult", "9"}}}).ok);
    ASSERT_TRUE(comparisonCaughtUp(*lab.awaitFrame(comparisonCaughtUp)));
    ASSERT_TRUE(lab.control(SeekTime{atSecond(5)}).ok);
    const auto frame = lab.awaitFrame(
        [](const LabFrame& now) { return now.now == atSecond(5) && comparisonCaughtUp(now); });
    EXPECT_EQ(frame->comparison->variant.now.at, atSecond(5));
}

TEST(BackgroundRuns, RejectsInvalidComparison) {
    LabHarness lab;
    EXPECT_EQ(lab.control(StartComparison{{{"nonsense", "1"}}}).text,
              "unknown option \"nonsense\"");
    const auto same = lab.control(StartComparison{{{"timing", "local"}}});
    EXPECT_FALSE(same.ok);
    EXPECT_FALSE(lab.lab->frame()->comparison);
}

TEST(BackgroundRuns, StartsAndTracksBroadcast) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(StartBroadcast{2}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 10}).ok);
    const auto frame = lab.awaitFrame([](const LabFrame& now) {
        return now.dissemination != nullptr && now.dissemination->finished;
    });
    ASSERT_TRUE(frame->dissemination);
    EXPECT_EQ(frame->dissemination->kind, sim::UpdateKind::Text);
    EXPECT_EQ(frame->dissemination->members, 8u);
    EXPECT_GT(frame->dissemination->informed, 4u);
    EXPECT_FALSE(lab.control(StartBroadcast{99}).ok);
}

TEST(BackgroundRuns, TracksPastUpdate) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 40}).ok);
    const auto before = lab.awaitFrame([](const LabFrame& now) { return now.marks->size() > 2; });
    for (const sim::TimelineMark& mark : *before->marks) {
        if (mark.kind == sim::TimelineMarkKind::Suspected) {
            ASSERT_TRUE(lab.control(TrackDissemination{mark}).ok);
        }
    }
    const auto frame = lab.awaitFrame([](const LabFrame& now) {
        return now.dissemination != nullptr && now.dissemination->finished;
    });
    ASSERT_TRUE(frame->dissemination);
    EXPECT_EQ(frame->dissemination->kind, sim::UpdateKind::Suspect);
    EXPECT_EQ(frame->dissemination->informed, 7u);
}

TEST(BackgroundRuns, FrameListsNodeOptions) {
    LabHarness lab;
    const auto frame = lab.awaitFrame([](const LabFrame& now) { return now.options != nullptr; });
    ASSERT_TRUE(frame->options);
    const auto has = [&frame](const char* name, const char* value) {
        return std::find(frame->options->begin(), frame->options->end(),
                         std::pair<std::string, std::string>(name, value)) != frame->options->end();
    };
    EXPECT_TRUE(has("suspicionMult", "3"));
    EXPECT_TRUE(has("buddySystem", "yes"));
    EXPECT_TRUE(has("probeInterval", "1s"));
}

TEST(BackgroundRuns, TraceDoesNotAffectMainRun) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 20}).ok);
    ASSERT_TRUE(lab.control(SeekTime{atSecond(6)}).ok);
    const auto before = lab.awaitFrameAt(atSecond(6));
    ASSERT_TRUE(lab.control(StartTrace{atSecond(0), atSecond(5), 3}).ok);
    const auto frame = lab.awaitFrame(
        [](const LabFrame& now) { return now.trace != nullptr && !now.trace->progress; });
    ASSERT_TRUE(frame->trace);
    EXPECT_EQ(frame->trace->until, atSecond(5));
    EXPECT_FALSE(frame->trace->messages.empty());
    EXPECT_EQ(frame->hash, before->hash);
    EXPECT_EQ(frame->now, before->now);
    EXPECT_FALSE(lab.control(StartTrace{atSecond(0), atSecond(5), 99}).ok);
    ASSERT_TRUE(lab.control(StopTrace{}).ok);
    EXPECT_FALSE(lab.awaitFrame([](const LabFrame& now) { return !now.trace; })->trace);
}

}  // namespace
}  // namespace swimscope::session
