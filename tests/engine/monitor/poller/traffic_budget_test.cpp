#include "engine/monitor/poller/traffic_budget.h"

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

constexpr base::Instant kBudgetStart = base::Instant{} + 1h;

TEST(TrafficBudget, LargeResponseDelaysPollsButNotProbes) {
    TrafficBudget budget(1000);
    budget.chargeTcp(kBudgetStart, 11'000);
    EXPECT_EQ(budget.pollAvailableAt(kBudgetStart), kBudgetStart + 10s);
    EXPECT_LE(budget.availableAt(), kBudgetStart);
    budget.chargeUdp(kBudgetStart, 1000);
    EXPECT_EQ(budget.availableAt(), kBudgetStart + 1s);
}

TEST(TrafficBudget, NewRateAppliesToOutstandingBytes) {
    TrafficBudget budget(1000);
    budget.chargeTcp(kBudgetStart, 11'000);
    budget.setRate(kBudgetStart, 2000);
    EXPECT_EQ(budget.pollAvailableAt(kBudgetStart), kBudgetStart + 5s);
}

TEST(TrafficBudget, PacketFloodDelaysPollsOnlyBriefly) {
    TrafficBudget budget(1000);
    for (int i = 0; i < 10'000; ++i) {
        budget.chargeUdp(kBudgetStart, 500);
    }
    EXPECT_LE(budget.pollAvailableAt(kBudgetStart), kBudgetStart + 2s);
}

}  // namespace
}  // namespace swimscope::poller
