#include "engine/monitor/session/demo/fault_injector.h"

#include <gtest/gtest.h>

#include "engine/monitor/session/limits.h"
#include "engine/node/swim/node.h"

namespace swimscope::session {
namespace {

class FaultInjectorTest : public testing::Test {
protected:
    FaultInjectorTest() { node.start(now); }

    static swim::Options makeNodeOptions() {
        swim::Options options;
        options.name = "a";
        options.advertise = {base::IpAddress::v4(10, 0, 0, 1), 7946};
        return options;
    }
    template <typename Action>
    std::size_t countActions() {
        std::vector<io::Action> actions;
        faults.takeActions(actions);
        return std::erase_if(
            actions, [](const auto& action) { return std::holds_alternative<Action>(action); });
    }
    void sendPacket() { node.submitCommand(now, 1, swim::SendToAddress{peer, {1}}); }

    const base::Endpoint peer{base::IpAddress::v4(10, 0, 0, 2), 7946};
    base::Instant now{};
    LinkConditions link;
    std::size_t reportedCount = 0;
    swim::Delegate delegate;
    swim::Node node{makeNodeOptions(), {}, delegate, /*seed=*/1};
    FaultInjector faults{node,
                         {[this] { return now; }, [this](const base::Endpoint&) { return link; },
                          [this](const base::Endpoint&, base::BytesView) { ++reportedCount; },
                          [](const base::Endpoint&, base::BytesView) {}},
                         /*seed=*/1};
};

TEST_F(FaultInjectorTest, DelaysABoundedNumberOfPackets) {
    link.delay = std::chrono::milliseconds(1);
    for (std::size_t i = 0; i <= kMaxDelayedPackets; ++i) {
        sendPacket();
    }
    EXPECT_EQ(countActions<io::SendDatagram>(), 0U);
    EXPECT_EQ(faults.deadline(), now + link.delay);
    now += link.delay;
    faults.expire(now);
    EXPECT_EQ(countActions<io::SendDatagram>(), kMaxDelayedPackets);
    EXPECT_EQ(reportedCount, kMaxDelayedPackets);
}

TEST_F(FaultInjectorTest, CutLinkCarriesNothing) {
    link.isCut = true;
    sendPacket();
    EXPECT_EQ(countActions<io::SendDatagram>(), 0U);
    node.submitCommand(now, 2, swim::Join{{peer.toString()}});
    EXPECT_EQ(countActions<io::OpenStream>(), 0U);
    EXPECT_EQ(reportedCount, 0U);
}

TEST_F(FaultInjectorTest, FrozenNodeKeepsABoundedBacklog) {
    faults.freeze();
    EXPECT_FALSE(faults.deadline());
    for (std::uint64_t i = 1; i <= kMaxFrozenStreams + 1; ++i) {
        faults.streamAccepted(now, io::ExchangeId{2 * i}, peer);
        faults.streamEnded(now, io::ExchangeId{2 * i});
    }
    EXPECT_EQ(countActions<io::CloseStream>(), 1U);
    faults.resume(now);
    EXPECT_EQ(countActions<io::CloseStream>(), kMaxFrozenStreams);
}

}  // namespace
}  // namespace swimscope::session
