#include <gtest/gtest.h>

#include "tests/engine/session/lab/live_lab_harness.h"

namespace swimscope::session {
namespace {

class LiveLabFaults : public testing::Test {
protected:
    void SetUp() override {
        ASSERT_EQ(lab.error, "");
        ASSERT_TRUE(lab.awaitConverged(4));
    }
    /// Waits until at least one node reports `subject` in the given state.
    bool awaitReported(sim::HostId subject, swim::State state) {
        return lab.eventually([subject, state](const LabFrame& frame) {
            return nodeAt(frame, subject).stateCounts[static_cast<std::size_t>(state)] > 0;
        });
    }
    bool awaitAllAlive() {
        return lab.eventually([](const LabFrame& frame) {
            return frame.reportedStates->empty() && LiveLabHarness::allAlive(frame);
        });
    }
    bool awaitActualState(sim::HostId host, HostStatus truth) {
        return lab.eventually(
            [host, truth](const LabFrame& frame) { return nodeAt(frame, host).truth == truth; });
    }
    std::string applyError(sim::Fault fault) {
        const swim::CommandResult result = lab.apply(std::move(fault));
        return result.ok ? std::string() : result.text.text();
    }

    LiveLabHarness lab;
};

TEST_F(LiveLabFaults, KilledNodeIsDetectedAndRestarts) {
    ASSERT_TRUE(lab.apply(sim::Kill{2}).ok);
    EXPECT_TRUE(awaitActualState(2, HostStatus::Killed));
    EXPECT_NE(applyError(sim::Kill{2}), "") << "the node is not running";
    EXPECT_TRUE(awaitReported(2, swim::State::Suspect));
    EXPECT_TRUE(awaitReported(2, swim::State::Dead));
    const base::Endpoint before = (*lab.lab->frame()->identities)[1].address;
    ASSERT_TRUE(lab.apply(sim::Restart{2, /*newAddress=*/false, std::nullopt}).ok);
    EXPECT_TRUE(awaitAllAlive());
    EXPECT_EQ((*lab.lab->frame()->identities)[1].address, before);
}

TEST_F(LiveLabFaults, RestartsAtNewAddress) {
    const base::Endpoint before = (*lab.lab->frame()->identities)[2].address;
    ASSERT_TRUE(lab.apply(sim::LeaveGracefully{3}).ok);
    EXPECT_TRUE(awaitActualState(3, HostStatus::Left));
    EXPECT_TRUE(awaitReported(3, swim::State::Left));
    ASSERT_TRUE(lab.apply(sim::Restart{3, /*newAddress=*/true, std::nullopt}).ok);
    EXPECT_TRUE(awaitAllAlive());
    EXPECT_NE((*lab.lab->frame()->identities)[2].address, before);
}

TEST_F(LiveLabFaults, PausedNodeRefutesAfterResume) {
    ASSERT_TRUE(lab.apply(sim::Pause{4}).ok);
    EXPECT_TRUE(awaitActualState(4, HostStatus::Paused));
    EXPECT_TRUE(awaitReported(4, swim::State::Suspect));
    ASSERT_TRUE(lab.apply(sim::Resume{4}).ok);
    EXPECT_TRUE(awaitAllAlive());
    EXPECT_TRUE(awaitActualState(4, HostStatus::Running));
}

TEST_F(LiveLabFaults, PartitionFormsTwoGroupsAndHeals) {
    ASSERT_TRUE(lab.apply(sim::Partition{{{1, 2}}}).ok);
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        return LiveLabHarness::reportsState(frame, 1, 3, swim::State::Dead) &&
               LiveLabHarness::reportsState(frame, 4, 2, swim::State::Dead) &&
               LiveLabHarness::reportsState(frame, 1, 2, swim::State::Alive) &&
               LiveLabHarness::reportsState(frame, 3, 4, swim::State::Alive);
    }));
    ASSERT_TRUE(lab.apply(sim::Heal{}).ok);
    // Healing the network is not enough, because memberlist does not probe dead nodes. An explicit
    // join is needed to reconnect the two groups.
    ASSERT_TRUE(lab.apply(sim::JoinHosts{1, {3}}).ok);
    EXPECT_TRUE(awaitAllAlive());
}

TEST_F(LiveLabFaults, NodeWithoutInboundTrafficSuspectsPeers) {
    for (const sim::HostId other : {2, 3, 4}) {
        ASSERT_TRUE(lab.apply(sim::Cut{other, 1, /*oneWay=*/true}).ok);
    }
    EXPECT_TRUE(lab.eventually([](const LabFrame& frame) {
        return LiveLabHarness::reportsState(frame, 1, 2, swim::State::Suspect) ||
               LiveLabHarness::reportsState(frame, 1, 3, swim::State::Suspect) ||
               LiveLabHarness::reportsState(frame, 1, 4, swim::State::Suspect);
    }));
    EXPECT_TRUE(awaitActualState(1, HostStatus::Isolated));
    ASSERT_TRUE(lab.apply(sim::Heal{}).ok);
    ASSERT_TRUE(lab.apply(sim::JoinHosts{1, {}}).ok);
    EXPECT_TRUE(awaitAllAlive());
}

TEST_F(LiveLabFaults, TotalLossCausesSuspicion) {
    ASSERT_TRUE(lab.apply(sim::SetLoss{{}, 1.0}).ok);
    EXPECT_TRUE(
        lab.eventually([](const LabFrame& frame) { return frame.traffic.datagramsLost > 0; }));
    EXPECT_TRUE(awaitReported(1, swim::State::Suspect));
    ASSERT_TRUE(lab.apply(sim::Heal{}).ok);
}

TEST_F(LiveLabFaults, DropsInFlightMessageOnSlowLink) {
    ASSERT_TRUE(
        lab.apply(sim::SetLatency{{}, sim::Latency::constant(std::chrono::seconds(30))}).ok);
    const auto slow = [](const LabMessage& message) {
        return message.serial != 0 && message.arrival - message.sent >= std::chrono::seconds(30);
    };
    const auto frame = lab.awaitFrame([&](const LabFrame& now) {
        return std::any_of(now.messages.begin(), now.messages.end(), slow);
    });
    const auto found = std::find_if(frame->messages.begin(), frame->messages.end(), slow);
    ASSERT_NE(found, frame->messages.end());
    const std::uint64_t serial = found->serial;
    EXPECT_TRUE(lab.control(ApplyAction{sim::DelayMessage{serial, std::chrono::seconds(5)}}).ok);
    EXPECT_TRUE(lab.control(InspectPacket{serial}).ok);
    EXPECT_FALSE(lab.lab->frame()->inspection->parts.empty());
    EXPECT_TRUE(lab.control(ApplyAction{sim::DropMessage{serial}}).ok);
    EXPECT_FALSE(lab.control(ApplyAction{sim::DropMessage{serial}}).ok);
    EXPECT_TRUE(lab.eventually([serial](const LabFrame& now) {
        return std::none_of(
            now.messages.begin(), now.messages.end(),
            [serial](const LabMessage& message) { return message.serial == serial; });
    }));
}

TEST_F(LiveLabFaults, SlowNodeIsMarkedSlow) {
    ASSERT_TRUE(lab.apply(sim::Slow{2, sim::Latency::constant(std::chrono::seconds(2))}).ok);
    EXPECT_TRUE(awaitActualState(2, HostStatus::Slow));
    EXPECT_TRUE(awaitReported(2, swim::State::Suspect));
    ASSERT_TRUE(lab.apply(sim::Slow{2, {}}).ok);
    EXPECT_TRUE(awaitActualState(2, HostStatus::Running));
}

TEST_F(LiveLabFaults, RejectsFaultOnUnknownNode) {
    EXPECT_EQ(applyError(sim::Kill{9}), "node 9 does not exist");
    EXPECT_NE(applyError(sim::Cut{1, 9, false}), "");
    EXPECT_NE(applyError(sim::Partition{{{1, 9}}}), "");
    EXPECT_NE(applyError(sim::SetLoss{{9, 1}, 0.5}), "");
}

}  // namespace
}  // namespace swimscope::session
