#include "engine/node/swim/probe/probe.h"

#include <gtest/gtest.h>

namespace swimscope::swim {
namespace {

using namespace std::chrono_literals;

const base::Instant kSent(5s);

TEST(Probe, MeasuresRoundTripOnlyInDirectPhase) {
    Probe probe("x", 1, 7, kSent, kSent + 1s);
    EXPECT_EQ(probe.roundTrip(kSent + 12ms), 12ms);
    probe.startIndirect();
    EXPECT_EQ(probe.roundTrip(kSent + 600ms), std::nullopt);
}

TEST(Probe, FailureWithoutHelpersCostsOne) {
    EXPECT_EQ(Probe("x", 1, 7, kSent, kSent + 1s).healthPenalty(), 1);
}

TEST(Probe, EachMissingNackCostsOne) {
    Probe probe("x", 1, 7, kSent, kSent + 1s);
    probe.expectNack();
    probe.expectNack();
    probe.expectNack();
    EXPECT_EQ(probe.healthPenalty(), 3);
    probe.recordNack();
    EXPECT_EQ(probe.healthPenalty(), 2);
    for (int i = 0; i < 9; ++i) {
        probe.recordNack();
    }
    EXPECT_EQ(probe.healthPenalty(), 0);
    EXPECT_EQ(probe.nacksReceived(), 3u);
}

}  // namespace
}  // namespace swimscope::swim
