#include "tests/studies/papers/dissemination_model.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(DisseminationModel, GrowsFromOneMemberToAll) {
    const DisseminationModel formula{100, 3, 0.2, 0};
    EXPECT_NEAR(formula.coverage(0), 0.01, 1e-9);
    EXPECT_NEAR(formula.coverage(60), 1, 1e-9);
}

TEST(DisseminationModel, TimeIsInverseOfCoverage) {
    const DisseminationModel formula{1024, 3, 0.2, 0.3};
    for (const double share : {0.1, 0.5, 0.99}) {
        EXPECT_NEAR(formula.coverage(formula.secondsToCoverage(share)), share, 1e-9);
    }
}

TEST(DisseminationModel, LossAndLowFanOutSlowSpread) {
    const DisseminationModel quick{128, 3, 0.2, 0};
    EXPECT_GT((DisseminationModel{128, 3, 0.2, 0.3}.secondsToCoverage(0.5)),
              quick.secondsToCoverage(0.5));
    EXPECT_GT((DisseminationModel{128, 1, 0.2, 0}.secondsToCoverage(0.5)),
              quick.secondsToCoverage(0.5));
    EXPECT_EQ((DisseminationModel{1, 3, 0.2, 0}.coverage(0)), 1);
}

}  // namespace
}  // namespace swimscope::sim
