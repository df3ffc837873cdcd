#include "engine/monitor/poller/probe/indirect_probe_limiter.h"

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

base::Endpoint helperAt(std::uint8_t last) {
    return {base::IpAddress::v4(10, 0, 0, last), 7946};
}

TEST(IndirectProbeLimiter, AppliesPerHelperAndGlobalLimits) {
    PollerOptions options;
    options.linksPerHelper = 1;
    options.linksPerSecond = 50;
    const TrafficBudget budget(options.bytesPerSecond);
    IndirectProbeLimiter limiter(options, budget);
    const base::Instant now{1h};
    EXPECT_EQ(limiter.readyAt(now, helperAt(1)), now);
    limiter.recordRequest(now, helperAt(1));
    EXPECT_EQ(limiter.readyAt(now, helperAt(1)), now + 1s);
    EXPECT_EQ(limiter.readyAt(now, helperAt(2)), now + 20ms);
    EXPECT_EQ(limiter.readyAt(now + 5s, helperAt(1)), now + 5s);
}

TEST(IndirectProbeLimiter, CountsRequestsPerHelper) {
    const TrafficBudget budget(1000);
    IndirectProbeLimiter limiter(PollerOptions{}, budget);
    limiter.recordRequest({}, helperAt(1));
    limiter.recordRequest({}, helperAt(1));
    EXPECT_EQ(limiter.requestCount(helperAt(1)), 2u);
    EXPECT_EQ(limiter.requestCount(helperAt(2)), 0u);
}

TEST(IndirectProbeLimiter, ZeroRateWaitsOneHour) {
    EXPECT_EQ(intervalForRate(0), base::Duration(1h));
    EXPECT_EQ(intervalForRate(4), base::Duration(250ms));
}

}  // namespace
}  // namespace swimscope::poller
