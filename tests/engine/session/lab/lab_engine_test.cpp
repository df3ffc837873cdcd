#include "engine/session/lab/lab_engine.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "tests/engine/session/lab/lab_harness.h"

namespace swimscope::session {
namespace {

template <typename Event>
const Event* eventAs(const events::EventRecord& report) {
    return std::get_if<Event>(&report.event);
}

TEST(LabEngine, ConvertsSettingsToScript) {
    LabSettings settings = LabHarness::small();
    settings.options["suspicionMult"] = "6";
    const auto checked = parseLabConfig(settings);
    ASSERT_TRUE(checked) << checked.error();
    EXPECT_EQ(checked->script->cluster.node.suspicionMult, 6u);
    EXPECT_EQ(checked->script->cluster.nodes, 8u);
    settings.options["nonsense"] = "6";
    EXPECT_FALSE(parseLabConfig(settings));
}

TEST(LabEngine, StartsWithIdentityAndStatus) {
    LabHarness lab;
    const auto* started = lab.awaitReport([](const events::EventRecord& report) {
        return eventAs<events::SessionStarted>(report) != nullptr;
    });
    ASSERT_TRUE(started);
    EXPECT_EQ(eventAs<events::SessionStarted>(*started)->name, "n-0001");
    // Payload limits are known from the start, so the user can send messages immediately.
    EXPECT_GT(eventAs<events::SessionStarted>(*started)->payloadLimits.raw.bestEffort, 0u);
    const auto* update = lab.awaitReport([](const events::EventRecord& report) {
        return eventAs<events::StatusUpdated>(report) != nullptr;
    });
    ASSERT_TRUE(update);
    EXPECT_EQ(eventAs<events::StatusUpdated>(*update)->status->members.size(), 8u);
}

TEST(LabEngine, ObserverIdsDependOnViewpoint) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SetViewpoint{5}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 3}).ok);
    for (const events::EventRecord& report : lab.reports) {
        EXPECT_EQ(report.observer, 0u);
    }
    ASSERT_TRUE(lab.control(SetViewpoint{sim::kNoHost}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 3}).ok);
    EXPECT_TRUE(
        lab.awaitReport([](const events::EventRecord& report) { return report.observer == 7; }));
}

TEST(LabEngine, SeekEndsWithStatus) {
    LabHarness lab;
    lab.control(PausePlayback{});
    lab.reports.clear();
    ASSERT_TRUE(lab.control(SeekTime{atSecond(5)}).ok);
    const auto* update = lab.awaitReport([](const events::EventRecord& report) {
        return eventAs<events::StatusUpdated>(report) != nullptr;
    });
    ASSERT_TRUE(update);
    EXPECT_EQ(update->instant, atSecond(5));
}

TEST(LabEngine, ExplainsStepsAfterSeekAndViewpointChange) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(StepPlayback{StepPlayback::Unit::ProbePeriod, 20}).ok);
    const auto frame = lab.awaitFrame([](const LabFrame& now) {
        return !now.decisions->empty() && now.nodes[2].reportedState == swim::State::Dead;
    });
    ASSERT_FALSE(frame->decisions->empty());
    EXPECT_TRUE(frame->decisions->back().explanation.text.english().starts_with("n-0001 "));
    EXPECT_LE(frame->decisions->size(), 100u);
    const auto explainsStepsOf = [](const LabFrame& actual, const std::string& name) {
        return !actual.decisions->empty() &&
               std::all_of(actual.decisions->begin(), actual.decisions->end(),
                           [&](const LabDecision& step) {
                               return step.at <= actual.now &&
                                      step.explanation.text.english().starts_with(name + " ");
                           });
    };
    // After seeking back and forward, the explanations match the current position.
    const base::Instant end = frame->now;
    const base::Instant half(end.time_since_epoch() / 2);
    ASSERT_TRUE(lab.control(SeekTime{half}).ok);
    const auto back = lab.awaitFrameAt(half);
    EXPECT_TRUE(explainsStepsOf(*back, "n-0001"));
    ASSERT_TRUE(lab.control(SeekTime{end}).ok);
    const auto again = lab.awaitFrameAt(end);
    EXPECT_TRUE(explainsStepsOf(*again, "n-0001"));
    EXPECT_EQ(again->decisions->back().explanation.text.english(),
              frame->decisions->back().explanation.text.english());
    ASSERT_TRUE(lab.control(SetViewpoint{2}).ok);
    const auto other = lab.awaitFrame([](const LabFrame& now) { return now.viewpoint == 2; });
    EXPECT_TRUE(explainsStepsOf(*other, "n-0002"));
}

TEST(LabEngine, FramesShareUnchangedTimeline) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SetViewpoint{2}).ok);
    const auto first = lab.awaitFrame([](const LabFrame& now) { return now.viewpoint == 2; });
    ASSERT_TRUE(lab.control(SetViewpoint{3}).ok);
    const auto two = lab.awaitFrame([](const LabFrame& now) { return now.viewpoint == 3; });
    EXPECT_GT(two->number, first->number);
    EXPECT_EQ(first->marks, two->marks);
    EXPECT_EQ(first->branches, two->branches);
}

TEST(LabEngine, ShutsDownDuringSeek) {
    LabHarness lab;
    lab.lab->submitLabCommand(SeekTime{atSecond(100'000)});
    lab.lab.reset();
    EXPECT_FALSE(lab.lab);
}

}  // namespace
}  // namespace swimscope::session
