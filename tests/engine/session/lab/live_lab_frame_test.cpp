#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"

namespace swimscope::session {
namespace {

class LiveLabFrameTest : public testing::Test {
protected:
    void SetUp() override {
        ASSERT_EQ(lab.error, "");
        ASSERT_TRUE(lab.awaitConverged(3));
    }

    LiveLabHarness lab{liveLabSettings(3)};
};

TEST_F(LiveLabFrameTest, IncludesProbeTimersOfAllNodes) {
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        return std::all_of(frame.nodes.begin(), frame.nodes.end(), [&](const LabNode& node) {
            return node.nextProbe && node.periodStart && *node.periodStart < *node.nextProbe;
        });
    }));
}

TEST_F(LiveLabFrameTest, MessagesHaveKindsAndSerials) {
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        return std::any_of(frame.messages.begin(), frame.messages.end(), [](const auto& message) {
            return message.kind == sim::MessageKind::Ping && message.serial != 0 &&
                   message.size > 0 && message.arrival > message.sent && message.from != message.to;
        });
    }));
}

TEST_F(LiveLabFrameTest, IncludesSuspicionDeadlineAtViewpoint) {
    ASSERT_TRUE(lab.control(SetViewpoint{1}).ok);
    ASSERT_TRUE(lab.apply(sim::Pause{3}).ok);
    const auto frame =
        lab.awaitFrame([](const LabFrame& now) { return nodeAt(now, 3).suspicion.has_value(); });
    ASSERT_TRUE(nodeAt(*frame, 3).suspicion);
    EXPECT_EQ(nodeAt(*frame, 3).reportedState, swim::State::Suspect);
    EXPECT_GT(nodeAt(*frame, 3).suspicion->deadline, nodeAt(*frame, 3).suspicion->since);
    EXPECT_FALSE(frame->decisions->empty());
}

TEST_F(LiveLabFrameTest, IsLiveAndHasNoBranches) {
    const auto frame = lab.lab->frame();
    EXPECT_TRUE(frame->live);
    EXPECT_TRUE(frame->running);
    EXPECT_FALSE(frame->canUndo);
    EXPECT_TRUE(frame->branches->empty());
    EXPECT_TRUE(frame->script);
    EXPECT_TRUE(frame->options);
}

TEST_F(LiveLabFrameTest, MarksRecordFaultAndItsEffects) {
    ASSERT_TRUE(lab.apply(sim::Kill{2}).ok);
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        const auto hasMark = [&](sim::TimelineMarkKind kind) {
            return std::any_of(frame.marks->begin(), frame.marks->end(),
                               [kind](const sim::TimelineMark& mark) {
                                   return mark.kind == kind && mark.host == 2;
                               });
        };
        return hasMark(sim::TimelineMarkKind::Killed) &&
               hasMark(sim::TimelineMarkKind::Suspected) && hasMark(sim::TimelineMarkKind::Died);
    }));
    EXPECT_EQ(lab.lab->frame()->falseDeaths, 0u);
    EXPECT_GT(lab.lab->frame()->suspicions, 0u);
}

}  // namespace
}  // namespace swimscope::session
