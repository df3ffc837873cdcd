#include "engine/monitor/poller/poller.h"

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

TEST(Poller, ClosesInboundStreams) {
    Poller poller({}, {}, /*seed=*/1);
    poller.streamAccepted({}, {2}, {});
    std::vector<io::Action> actions;
    poller.takeActions(actions);
    ASSERT_EQ(actions.size(), 1u);
    EXPECT_EQ(std::get<io::CloseStream>(actions[0]).id, io::ExchangeId{2});
}

TEST(Poller, RejectsMalformedPacket) {
    Poller poller({}, {}, /*seed=*/1);
    poller.datagram({}, {}, base::asBytes("nonsense"));
    std::vector<PollerEvent> events;
    poller.takeEvents(events);
    ASSERT_EQ(events.size(), 1u);
    EXPECT_TRUE(std::holds_alternative<InputRejected>(events[0]));
    EXPECT_EQ(poller.counters().rejected, 1u);
}

TEST(Poller, StopCompletesWhenIdle) {
    Poller poller({}, {}, /*seed=*/1);
    poller.submitCommand({}, 7, StopPolling{});
    std::vector<PollerEvent> events;
    poller.takeEvents(events);
    ASSERT_EQ(events.size(), 1u);
    EXPECT_EQ(std::get<PollerResult>(events[0]).id, 7u);
}

}  // namespace
}  // namespace swimscope::poller
