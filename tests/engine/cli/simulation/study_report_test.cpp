#include "engine/cli/simulation/study_report.h"

#include <limits>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace swimscope::cli {
namespace {

sim::StudyResult example() {
    sim::StudyResult result;
    result.name = "swim";
    result.settings = {{"timing", "lan, period 1 s"}};
    result.tables = {
        {"First, \"detection\"", {"part", "a, b"}, {{0, 1.5}, {1, 123456.7}}, {"x", "y"}}};
    result.metrics = {{"falsePositiveRatio", 61.25}};
    return result;
}

TEST(StudyReport, JsonHasOneFieldPerMetric) {
    const std::string text = studyJson(example());
    EXPECT_EQ(text.find('\n'), text.size() - 1);
    const auto parsed = nlohmann::json::parse(text);
    EXPECT_EQ(parsed["schema"], 2);
    EXPECT_EQ(parsed["study"], "swim");
    EXPECT_EQ(parsed["falsePositiveRatio"], 61.25);
    EXPECT_EQ(parsed["settings"]["timing"], "lan, period 1 s");
    EXPECT_EQ(parsed["tables"][0]["rows"][0][0], "x");
    EXPECT_EQ(parsed["tables"][0]["rows"][1][1], 123457);
}

TEST(StudyReport, TextAlignsColumns) {
    EXPECT_EQ(studyText(example()),
              "timing: lan, period 1 s\n"
              "\n"
              "First, \"detection\"\n"
              "  part    a, b\n"
              "     x     1.5\n"
              "     y  123457\n");
}

TEST(StudyReport, CsvQuotesSpecialCharacters) {
    EXPECT_EQ(studyCsv(example()),
              "# timing: lan, period 1 s\n"
              "# First, \"detection\"\n"
              "part,\"a, b\"\n"
              "x,1.5\n"
              "y,123457\n");
}

TEST(StudyReport, FormatsShortNumbers) {
    EXPECT_EQ(formatCompactNumber(0), "0");
    EXPECT_EQ(formatCompactNumber(2), "2");
    EXPECT_EQ(formatCompactNumber(1.23456), "1.235");
    EXPECT_EQ(formatCompactNumber(98765.4), "98765");
}

TEST(StudyReport, InfinityBecomesNeverOrNull) {
    sim::StudyResult result;
    result.name = "x";
    result.tables = {{"Times", {"s"}, {{std::numeric_limits<double>::infinity()}}}};
    EXPECT_EQ(studyCsv(result), "# Times\ns\nnever\n");
    EXPECT_NE(studyJson(result).find("\"rows\":[[null]]"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
