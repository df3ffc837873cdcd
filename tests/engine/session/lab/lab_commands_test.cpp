#include <gtest/gtest.h>

#include "tests/engine/session/lab/lab_harness.h"

namespace swimscope::session {
namespace {

TEST(LabCommands, RejectsInvalidCommands) {
    LabHarness lab;
    EXPECT_FALSE(lab.control(SetSpeed{0}).ok);
    EXPECT_FALSE(lab.control(SetViewpoint{99}).ok);
    EXPECT_FALSE(lab.control(SwitchBranch{9}).ok);
    EXPECT_FALSE(lab.control(RenameBranch{1, ""}).ok);
    EXPECT_FALSE(lab.control(UndoAction{}).ok);
    EXPECT_FALSE(lab.control(RedoAction{}).ok);
    EXPECT_FALSE(lab.control(InspectPacket{99999}).ok);
    EXPECT_FALSE(lab.control(ApplyAction{sim::Fault(sim::Kill{99})}).ok);
    EXPECT_FALSE(lab.execute(PingCommand{"n-0002"}).ok);
    EXPECT_FALSE(lab.execute(KillNodeCommand{"nobody"}).ok);
}

TEST(LabCommands, AppliesSessionCommandsAtViewpoint) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SetViewpoint{2}).ok);
    EXPECT_EQ(lab.execute(MembersCommand{}).text, "8 nodes");
    EXPECT_TRUE(lab.execute(HealthCommand{}).ok);
    EXPECT_EQ(lab.execute(SetMetaCommand{base::toBytes("rack=1")}).text, "meta n-0002 rack=1");
    EXPECT_TRUE(lab.execute(SendCommand{"n-0003", base::toBytes("hello")}).ok);
    EXPECT_TRUE(lab.execute(BroadcastCommand{base::toBytes("hello")}).ok);
    EXPECT_TRUE(lab.execute(JoinCommand{{"n-0004"}}).ok);
    EXPECT_TRUE(lab.execute(KillNodeCommand{"n-0005"}).ok);
    EXPECT_TRUE(lab.execute(RestartNodeCommand{"n-0005"}).ok);
    EXPECT_TRUE(lab.execute(LeaveCommand{}).ok);
    ASSERT_TRUE(lab.control(SetViewpoint{sim::kNoHost}).ok);
    EXPECT_FALSE(lab.execute(LeaveCommand{}).ok);
    EXPECT_EQ(lab.execute(MembersCommand{}).text, "8 nodes");
}

TEST(LabCommands, InspectsAndDropsInFlightMessage) {
    LabHarness lab;
    std::uint64_t serial = 0;
    for (int i = 0; serial == 0 && i < 1000; ++i) {
        const std::uint64_t before = lab.lab->frame()->steps;
        ASSERT_TRUE(lab.control(StepPlayback{}).ok);
        const auto frame =
            lab.awaitFrame([before](const LabFrame& now) { return now.steps > before; });
        for (const LabMessage& message : frame->messages) {
            serial = message.serial;
        }
    }
    ASSERT_NE(serial, 0u);
    ASSERT_TRUE(lab.control(InspectPacket{serial}).ok);
    const auto actual =
        lab.awaitFrame([](const LabFrame& frame) { return frame.inspection != nullptr; });
    ASSERT_FALSE(actual->inspection->parts.empty());
    EXPECT_EQ(actual->inspection->parts[0].kind.english(), "ping");
    EXPECT_TRUE(lab.control(ApplyAction{sim::DropMessage{serial}}).ok);
    EXPECT_FALSE(lab.control(ApplyAction{sim::DropMessage{serial}}).ok);
    const auto after = lab.awaitFrame([](const LabFrame& frame) { return frame.messages.empty(); });
    EXPECT_TRUE(after->messages.empty());
}

TEST(LabCommands, ListsRenamesAndSwitchesBranches) {
    LabHarness lab;
    ASSERT_TRUE(lab.control(SeekTime{atSecond(10)}).ok);
    const auto quiet = lab.awaitFrameAt(atSecond(10))->hash;
    ASSERT_TRUE(lab.control(SeekTime{atSecond(5)}).ok);
    ASSERT_TRUE(lab.control(ApplyAction{sim::Fault(sim::Kill{3})}).ok);
    ASSERT_TRUE(lab.control(RenameBranch{2, "a kill"}).ok);
    const auto frame = lab.awaitFrame([](const LabFrame& now) {
        return now.branches->size() == 2 && now.branches->back().name == "a kill";
    });
    ASSERT_EQ(frame->branches->size(), 2u);
    EXPECT_EQ(frame->branches->back().parent, 1u);
    EXPECT_EQ(frame->branches->back().fork, atSecond(5));
    ASSERT_EQ(frame->branches->back().actions.size(), 1u);
    EXPECT_EQ(sim::formatAction(frame->branches->back().actions[0].action), "kill n-0003");
    ASSERT_TRUE(lab.control(SwitchBranch{1}).ok);
    EXPECT_EQ(lab.awaitFrameAt(atSecond(10))->hash, quiet);
}

TEST(LabCommands, NextCommandCancelsSeek) {
    LabHarness lab;
    const auto id = lab.lab->submitLabCommand(SeekTime{atSecond(100'000)});
    EXPECT_TRUE(lab.control(CancelSeek{}).ok);
    EXPECT_TRUE(lab.awaitReport([id](const events::EventRecord& report) {
        const auto* result = LabHarness::find<swim::CommandResult>(report);
        return result && result->id == id && !result->ok;
    }));
}

}  // namespace
}  // namespace swimscope::session
