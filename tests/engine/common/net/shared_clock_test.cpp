#include "engine/common/net/shared_clock.h"

#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/net/timer_set.h"

namespace swimscope::net {
namespace {

TEST(SharedClock, PauseStopsBothClocksOfEveryLoop) {
    const auto clock = std::make_shared<SharedClock>();
    const Loop first(clock);
    const Loop second(clock);
    const base::Instant before = first.now();
    clock->setRate(0);
    EXPECT_GE(first.now(), before);
    EXPECT_EQ(first.now(), second.now());
    EXPECT_EQ(first.wallTime(), second.wallTime());
}

TEST(SharedClock, TimerWaitsForTheEndOfAPause) {
    const auto clock = std::make_shared<SharedClock>();
    Loop loop(clock);
    TimerSet timers(loop);
    std::vector<int> order;
    clock->setRate(0);
    const base::Instant deadline = loop.now() + std::chrono::milliseconds(1);
    timers.after(deadline - loop.now(), [&] {
        order.push_back(2);
        EXPECT_GE(loop.now(), deadline);
        loop.stop();
    });
    loop.after(std::chrono::milliseconds(30), [&] {
        order.push_back(1);
        clock->setRate(0.2);
    });
    loop.run();
    EXPECT_EQ(order, (std::vector<int>{1, 2}));
}

TEST(SharedClock, OnlyAnOutsiderEndsAPauseAndPreventsTheNext) {
    for (const auto record : {&SharedClock::recordPacket, &SharedClock::recordRequest}) {
        SharedClock clock;
        clock.addUdpPort(7946);
        clock.addTcpPort(7946);
        clock.setRate(0);
        (clock.*record)(7946);
        EXPECT_EQ(clock.rate(), 0);
        (clock.*record)(7947);
        EXPECT_TRUE(clock.hasOutsider());
        clock.setRate(0);
        EXPECT_EQ(clock.rate(), 1);
    }
}

}  // namespace
}  // namespace swimscope::net
