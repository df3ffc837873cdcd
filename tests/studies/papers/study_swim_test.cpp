#include <gtest/gtest.h>

#include "tests/studies/papers/study.h"

namespace swimscope::sim {
namespace {

TEST(StudySwim, DetectionAndLoadMatchPaper) {
    double share = 0;
    const StudyResult result =
        runSwimStudy({1, /*quick=*/true}, [&](double now, const std::string&) {
            EXPECT_GE(now, share);
            share = now;
        });
    EXPECT_GT(share, 0.5);
    ASSERT_EQ(result.tables.size(), 1u);
    for (const auto& row : result.tables[0].rows) {
        ASSERT_EQ(row.size(), result.tables[0].columns.size());
        // The value is the mean of only 20 trials, each with an expected value of about 1.6 periods
        // and a standard deviation of about 1. The bounds are wide to allow for this variation.
        EXPECT_GT(row[1], 1.0);
        EXPECT_LT(row[1], 2.4);
        EXPECT_LE(row[4], row[5]) << "later than round-robin probing allows";
        EXPECT_NEAR(row[6], 2.0, 0.05);
    }
}

TEST(StudySwim, SameSeedGivesSameTable) {
    const auto quiet = [](double, const std::string&) {};
    EXPECT_EQ(runSwimStudy({7, true}, quiet).tables[0].rows,
              runSwimStudy({7, true}, quiet).tables[0].rows);
}

}  // namespace
}  // namespace swimscope::sim
