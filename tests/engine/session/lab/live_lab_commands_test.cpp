#include <algorithm>

#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"
#include "tests/engine/session/live/session_harness.h"

namespace swimscope::session {
namespace {

class LiveLabCommandsTest : public testing::Test {
protected:
    void SetUp() override {
        ASSERT_EQ(lab.error, "");
        ASSERT_TRUE(lab.awaitConverged(3));
    }

    LiveLabHarness lab{liveLabSettings(3)};
};

TEST_F(LiveLabCommandsTest, RejectsPlaybackCommands) {
    EXPECT_TRUE(lab.control(ResumePlayback{}).ok);
    EXPECT_FALSE(lab.control(PausePlayback{}).ok);
    EXPECT_FALSE(lab.control(StepPlayback{}).ok);
    EXPECT_FALSE(lab.control(SeekTime{atSecond(1), 0}).ok);
    EXPECT_FALSE(lab.control(SetSpeed{2}).ok);
    EXPECT_FALSE(lab.control(UndoAction{}).ok);
    EXPECT_FALSE(lab.control(SwitchBranch{1}).ok);
    const swim::CommandResult saved = lab.control(SaveRun{});
    EXPECT_FALSE(saved.ok);
    EXPECT_NE(saved.text.find("saving are available only in a simulation"), std::string::npos);
}

TEST_F(LiveLabCommandsTest, ExternalNodeCanBeIsolatedButNotStopped) {
    LiveSettings outsider = memberSettings("outsider");
    outsider.seeds = {(*lab.lab->frame()->identities)[0].address.toString()};
    SessionHarness other(outsider);
    ASSERT_EQ(other.error, "");
    ASSERT_TRUE(lab.awaitConverged(4));
    const auto awaitState = [&other](events::ConnectionState::Kind kind) {
        return other.awaitEvent<events::ConnectionState>(
                   [kind](const events::ConnectionState& state) { return state.kind == kind; }) !=
               nullptr;
    };
    ASSERT_TRUE(awaitState(events::ConnectionState::Kind::Joined));
    const auto marks = lab.lab->frame()->marks;
    EXPECT_TRUE(std::any_of(marks->begin(), marks->end(), [](const sim::TimelineMark& mark) {
        return mark.kind == sim::TimelineMarkKind::Started && mark.host == 4;
    }));
    for (const sim::Fault& fault :
         {sim::Fault(sim::Kill{4}), sim::Fault(sim::Pause{4}), sim::Fault(sim::Slow{4, {}}),
          sim::Fault(sim::LeaveGracefully{4})}) {
        const swim::CommandResult refused = lab.apply(fault);
        EXPECT_FALSE(refused.ok);
        EXPECT_NE(refused.text.find("outsider is an external node"), std::string::npos);
    }
    EXPECT_FALSE(lab.control(SetViewpoint{4}).ok);
    ASSERT_TRUE(lab.apply(sim::Partition{{{4}}}).ok);
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        return nodeAt(frame, 4).truth != HostStatus::Running &&
               nodeAt(frame, 4).reportedState == swim::State::Dead;
    }));
    EXPECT_TRUE(awaitState(events::ConnectionState::Kind::Alone));
    ASSERT_TRUE(lab.apply(sim::Heal{}).ok);
    ASSERT_TRUE(lab.apply(sim::JoinHosts{1, {4}}).ok);
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        return nodeAt(frame, 4).truth == HostStatus::Running && frame.reportedStates->empty();
    }));
}

TEST_F(LiveLabCommandsTest, AppliesSessionCommandsAtViewpoint) {
    EXPECT_FALSE(lab.execute(LeaveCommand{}).ok) << "leave requires a single node as the viewpoint";
    ASSERT_TRUE(lab.control(SetViewpoint{1}).ok);
    EXPECT_EQ(lab.execute(MembersCommand{}).text, "3 nodes");
    EXPECT_TRUE(lab.execute(HealthCommand{}).ok);
    EXPECT_TRUE(lab.execute(PingCommand{"n-0002"}).ok);
    EXPECT_TRUE(lab.execute(JoinCommand{{"n-0002"}}).ok);
    EXPECT_FALSE(lab.execute(SendCommand{"nobody", {}}).ok);
    EXPECT_FALSE(lab.execute(KeysCommand{}).ok);
    EXPECT_FALSE(lab.execute(KillNodeCommand{"nobody"}).ok);
    EXPECT_TRUE(lab.execute(KillNodeCommand{"n-0001"}).ok);
    EXPECT_FALSE(lab.execute(HealthCommand{}).ok) << "the node is not running";
    EXPECT_TRUE(lab.execute(RestartNodeCommand{"n-0001"}).ok);
}

TEST_F(LiveLabCommandsTest, CannotDropDeliveredMessage) {
    const auto frame = lab.awaitFrame([](const LabFrame& now) {
        return std::any_of(now.messages.begin(), now.messages.end(),
                           [](const LabMessage& message) { return message.serial != 0; });
    });
    const auto found = std::find_if(frame->messages.begin(), frame->messages.end(),
                                    [](const LabMessage& message) { return message.serial != 0; });
    ASSERT_NE(found, frame->messages.end());
    const swim::CommandResult result = lab.control(ApplyAction{sim::DropMessage{found->serial}});
    EXPECT_FALSE(result.ok);
    EXPECT_NE(result.text, "");
    EXPECT_TRUE(lab.control(InspectPacket{0}).ok);
    EXPECT_FALSE(lab.control(InspectPacket{99'999'999}).ok);
}

}  // namespace
}  // namespace swimscope::session
