#include "tests/studies/papers/study.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(StudyNumbers, QuantileReturnsInputValue) {
    EXPECT_EQ(computeQuantile({3, 1, 2, 4}, 0.5), 2);
    EXPECT_EQ(computeQuantile({3, 1, 2, 4}, 0.99), 4);
    EXPECT_EQ(computeQuantile({3, 1, 2, 4}, 0), 1);
    EXPECT_EQ(computeQuantile({}, 0.5), 0);
}

TEST(StudyNumbers, ComputesMeanOrZeroIfEmpty) {
    EXPECT_EQ(computeMean({1, 2, 6}), 3);
    EXPECT_EQ(computeMean({}), 0);
}

}  // namespace
}  // namespace swimscope::sim
