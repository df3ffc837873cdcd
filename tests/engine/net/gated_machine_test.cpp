#include "engine/net/gated_machine.h"

#include <gtest/gtest.h>

#include "engine/net/limits.h"
#include "gate_support.h"

namespace swimscope::net {
namespace {

using std::chrono::milliseconds;

class GatedMachineTest : public testing::Test, protected GateFixture {
protected:
    io::SendDatagram makePacket(const std::string& text) { return {peer, base::toBytes(text)}; }
};

TEST_F(GatedMachineTest, OpenGatePassesTraffic) {
    perform(makePacket("out"));
    datagram("in");
    EXPECT_EQ(sockets, Log{"send out"});
    EXPECT_EQ(inner.inputs, Log{"datagram in"});
    EXPECT_FALSE(machine.deadline());
}

TEST_F(GatedMachineTest, DropsLostPackets) {
    gate.decision.lost = true;
    perform(makePacket("out"));
    datagram("in");
    advance(milliseconds(1000));
    EXPECT_TRUE(sockets.empty());
    EXPECT_TRUE(inner.inputs.empty());
}

TEST_F(GatedMachineTest, DeliversAfterExactDelay) {
    gate.decision.delay = milliseconds(30);
    perform(makePacket("out"));
    datagram("in");
    ASSERT_TRUE(machine.deadline());
    EXPECT_EQ(*machine.deadline(), now + milliseconds(30));
    advance(milliseconds(29));
    EXPECT_TRUE(sockets.empty());
    advance(milliseconds(1));
    EXPECT_EQ(sockets, Log{"send out"});
    EXPECT_EQ(inner.inputs, Log{"datagram in"});
}

TEST_F(GatedMachineTest, DeliversDuplicates) {
    gate.decision.duplicateDelay = milliseconds(10);
    perform(makePacket("out"));
    datagram("in");
    EXPECT_EQ(sockets, Log{"send out"});
    advance(milliseconds(10));
    EXPECT_EQ(sockets, (Log{"send out", "send out"}));
    EXPECT_EQ(inner.inputs, (Log{"datagram in", "datagram in"}));
}

TEST_F(GatedMachineTest, DropsHeldPacketByTicket) {
    gate.decision = {false, milliseconds(30), std::nullopt, /*ticket=*/7};
    perform(makePacket("out"));
    EXPECT_FALSE(machine.dropDelayedPacket(8));
    EXPECT_TRUE(machine.dropDelayedPacket(7));
    EXPECT_FALSE(machine.dropDelayedPacket(7));
    advance(milliseconds(100));
    EXPECT_TRUE(sockets.empty());
}

TEST_F(GatedMachineTest, ExtendsDelayOfHeldPacket) {
    gate.decision = {false, milliseconds(30), std::nullopt, /*ticket=*/7};
    datagram("in");
    EXPECT_TRUE(machine.postponeDelayedPacket(7, milliseconds(50)));
    EXPECT_FALSE(machine.postponeDelayedPacket(8, milliseconds(50)));
    advance(milliseconds(79));
    EXPECT_TRUE(inner.inputs.empty());
    advance(milliseconds(1));
    EXPECT_EQ(inner.inputs, Log{"datagram in"});
}

TEST_F(GatedMachineTest, ResumeDeliversInputsBeforeTimers) {
    inner.due = now + milliseconds(10);
    machine.setPaused(now, true);
    datagram("first");
    datagram("second");
    advance(milliseconds(500));
    EXPECT_TRUE(inner.inputs.empty());
    EXPECT_FALSE(machine.deadline()) << "a stopped process has no timers";
    machine.setPaused(now, false);
    EXPECT_EQ(inner.inputs, (Log{"datagram first", "datagram second", "expired"}));
}

TEST_F(GatedMachineTest, InputDelayKeepsOrderAndTimers) {
    gate.processingDelay = milliseconds(40);
    inner.due = now + milliseconds(10);
    datagram("first");
    gate.processingDelay = milliseconds(1);
    datagram("second");
    advance(milliseconds(39));
    EXPECT_EQ(inner.inputs, Log{"expired"});
    advance(milliseconds(1));
    EXPECT_EQ(inner.inputs, (Log{"expired", "datagram first", "datagram second"}));
}

TEST_F(GatedMachineTest, ClearingInputDelayDeliversImmediately) {
    gate.processingDelay = std::chrono::seconds(5);
    datagram("in");
    gate.processingDelay = {};
    machine.clearInputDelay(now);
    EXPECT_EQ(inner.inputs, Log{"datagram in"});
}

TEST_F(GatedMachineTest, BlockingQueuesTrafficButRunsTimers) {
    inner.due = now + milliseconds(10);
    machine.setBlocked(now, true);
    perform(makePacket("out"));
    datagram("in");
    advance(milliseconds(100));
    EXPECT_EQ(inner.inputs, Log{"expired"});
    EXPECT_TRUE(sockets.empty());
    machine.setBlocked(now, false);
    drain();
    EXPECT_EQ(sockets, Log{"send out"});
    EXPECT_EQ(inner.inputs, (Log{"expired", "datagram in"}));
}

TEST_F(GatedMachineTest, LimitsQueuedBytes) {
    machine.setPaused(now, true);
    const std::string large(60'000, 'x');
    for (std::size_t bytes = 0; bytes < kMaxBufferedBytes + large.size(); bytes += large.size()) {
        datagram(large);
    }
    EXPECT_GT(machine.overflowCount(), 0u);
    machine.setPaused(now, false);
    EXPECT_LE(inner.inputs.size() * large.size(), kMaxBufferedBytes);
}

}  // namespace
}  // namespace swimscope::net
