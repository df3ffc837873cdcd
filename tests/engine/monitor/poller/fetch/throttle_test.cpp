#include "engine/monitor/poller/fetch/throttle.h"

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

base::Endpoint host(std::uint8_t number) {
    return {base::IpAddress::v4(10, 0, 0, number), 7946};
}

const base::Instant kStart{1h};

TEST(Throttle, LimitsConcurrency) {
    PollerOptions options;
    options.maxConcurrentFetches = 2;
    Throttle throttle(options);
    throttle.acquire(kStart);
    throttle.acquire(kStart);
    EXPECT_FALSE(throttle.nextSlotTime(kStart));
    EXPECT_EQ(throttle.activeCount(), 2u);
    throttle.release();
    EXPECT_TRUE(throttle.nextSlotTime(kStart + 1s));
}

TEST(Throttle, LimitsRate) {
    PollerOptions options;
    options.maxConcurrentFetches = 1000;
    options.fetchesPerSecond = 10;
    Throttle throttle(options);
    base::Instant now = kStart;
    std::uint8_t begun = 0;
    while (now < kStart + 3s) {
        const auto slot = throttle.nextSlotTime(now);
        ASSERT_TRUE(slot);
        if (*slot > now) {
            now = *slot;
            continue;
        }
        throttle.acquire(now);
        ++begun;
    }
    // Three seconds at ten fetches per second allow 30 fetches, plus the initial burst.
    EXPECT_GE(begun, 30);
    EXPECT_LE(begun, 41);
}

TEST(Throttle, SlowsDownAfterManyFailures) {
    Throttle throttle(PollerOptions{});
    const auto begunWithin = [&throttle](base::Instant now, base::Duration time) {
        int begun = 0;
        for (const base::Instant end = now + time; now < end; ++begun) {
            now = *throttle.nextSlotTime(now);
            throttle.acquire(now);
            throttle.release();
        }
        return begun;
    };
    EXPECT_GE(begunWithin(kStart, 1s), 200);
    for (int i = 0; i < 100; ++i) {
        throttle.recordFailure();
    }
    EXPECT_LE(begunWithin(kStart + 10s, 1s), 40);
    throttle.recordSuccess();
    EXPECT_GE(begunWithin(kStart + 20s, 1s), 200);
}

TEST(Throttle, EnforcesPerHostInterval) {
    PollerOptions options;
    options.minInterval = 500ms;
    Throttle throttle(options);
    EXPECT_LE(throttle.hostReadyAt(host(1)), kStart);
    throttle.startCooldown(kStart, host(1));
    EXPECT_EQ(throttle.hostReadyAt(host(1)), kStart + 500ms);
    EXPECT_LE(throttle.hostReadyAt(host(2)), kStart);
}

}  // namespace
}  // namespace swimscope::poller
