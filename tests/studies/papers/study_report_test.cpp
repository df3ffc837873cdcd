#include "tests/studies/papers/study_report.h"

#include <limits>

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

StudyResult example() {
    StudyResult result;
    result.settings = {{"timing", "lan, period 1 s"}};
    result.tables = {
        {"First, \"detection\"", {"part", "a, b"}, {{0, 1.5}, {1, 123456.7}}, {"x", "y"}}};
    result.metrics = {{"falsePositiveRatio", 61.25}};
    return result;
}

TEST(StudyReport, TextAlignsColumns) {
    EXPECT_EQ(studyText(example()),
              "timing: lan, period 1 s\n"
              "\n"
              "First, \"detection\"\n"
              "  part    a, b\n"
              "     x     1.5\n"
              "     y  123457\n"
              "\n"
              "falsePositiveRatio: 61.25\n");
}

TEST(StudyReport, FormatsShortNumbers) {
    EXPECT_EQ(formatCompactNumber(0), "0");
    EXPECT_EQ(formatCompactNumber(2), "2");
    EXPECT_EQ(formatCompactNumber(1.23456), "1.235");
    EXPECT_EQ(formatCompactNumber(98765.4), "98765");
    EXPECT_EQ(formatCompactNumber(std::numeric_limits<double>::infinity()), "never");
}

}  // namespace
}  // namespace swimscope::sim
