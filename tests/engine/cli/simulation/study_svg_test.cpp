#include <gtest/gtest.h>

#include "engine/cli/simulation/study_report.h"

namespace swimscope::cli {
namespace {

std::size_t countMatches(const std::string& text, const std::string& part) {
    std::size_t count = 0;
    for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) {
        ++count;
    }
    return count;
}

sim::StudyChart chart(bool logarithmic) {
    return {"Share < all & more",
            "members",
            "share",
            logarithmic,
            logarithmic,
            {{"measured", false, {{8, 1}, {64, 10}, {1024, 1000}}},
             {"formula", true, {{8, 1}, {1024, 900}}}}};
}

TEST(StudySvg, DrawsEveryLineOfEveryChart) {
    sim::StudyResult result;
    result.charts = {chart(false), chart(true)};
    const std::string svg = studySvg(result);
    EXPECT_EQ(svg.rfind("<svg ", 0), 0u);
    EXPECT_EQ(countMatches(svg, "<polyline"), 4u);
    EXPECT_EQ(countMatches(svg, "<text"), countMatches(svg, "</text>"));
    EXPECT_EQ(countMatches(svg, "Share &lt; all &amp; more"), 2u);
    EXPECT_EQ(countMatches(svg, "nan"), 0u);
    EXPECT_EQ(countMatches(svg, "inf"), 0u);
}

TEST(StudySvg, EmptyChartYieldsValidSvg) {
    sim::StudyResult result;
    result.charts = {sim::StudyChart{"empty", "x", "y", true, true, {{"none", false, {}}}}};
    result.charts.push_back({"zeros", "x", "y", true, true, {{"zero", false, {{1, 0}, {2, 0}}}}});
    const std::string svg = studySvg(result);
    EXPECT_EQ(countMatches(svg, "nan"), 0u);
    EXPECT_EQ(countMatches(svg, "inf"), 0u);
}

}  // namespace
}  // namespace swimscope::cli
