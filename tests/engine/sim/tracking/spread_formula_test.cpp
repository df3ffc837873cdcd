#include "engine/sim/tracking/spread_formula.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(SpreadFormula, GrowsFromOneMemberToAll) {
    const SpreadFormula formula{100, 3, 0.2, 0};
    EXPECT_NEAR(formula.coverageAfter(0), 0.01, 1e-9);
    EXPECT_NEAR(formula.coverageAfter(60), 1, 1e-9);
}

TEST(SpreadFormula, TimeIsInverseOfCoverage) {
    const SpreadFormula formula{1024, 3, 0.2, 0.3};
    for (const double share : {0.1, 0.5, 0.99}) {
        EXPECT_NEAR(formula.coverageAfter(formula.secondsTo(share)), share, 1e-9);
    }
}

TEST(SpreadFormula, LossAndLowFanOutSlowSpread) {
    const SpreadFormula quick{128, 3, 0.2, 0};
    EXPECT_GT((SpreadFormula{128, 3, 0.2, 0.3}.secondsTo(0.5)), quick.secondsTo(0.5));
    EXPECT_GT((SpreadFormula{128, 1, 0.2, 0}.secondsTo(0.5)), quick.secondsTo(0.5));
    EXPECT_EQ((SpreadFormula{1, 3, 0.2, 0}.coverageAfter(0)), 1);
}

}  // namespace
}  // namespace swimscope::sim
