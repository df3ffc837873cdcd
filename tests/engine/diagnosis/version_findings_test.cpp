#include "engine/diagnosis/rules/checks/version_findings.h"

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

TEST(VersionFindings, BlamesNodeOutsideRange) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4), [](ViewBuilder& view) {
        view.alive("a-04").versions({1, 5, 2, 0, 255, 0});
    });
    EXPECT_EQ(
        scenario.text(CauseCode::VersionDiffers),
        "table exchanges are refused: only delegate protocol 2 to 5 fits all, and a-04 speaks "
        "0 and takes 0 to 255");
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->nodes, std::vector<std::string>{"a-04"});
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->severity, Severity::Critical);
}

TEST(VersionFindings, BlamesNodeThatNarrowsRange) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4), [](ViewBuilder& view) {
        view.alive("a-01").versions({1, 1, 1, 2, 5, 4});
    });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "table exchanges are refused: only protocol 1 to 1 fits all, and a-01 speaks 1 and "
              "takes 1 to 1");
}

TEST(VersionFindings, BlamesOutlierIfRangesAreDisjoint) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4), [](ViewBuilder& view) {
        view.alive("a-03").versions({6, 7, 6, 2, 5, 4});
    });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "table exchanges are refused: no protocol version fits all, and a-03 speaks 6 and "
              "takes 6 to 7");
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->nodes, std::vector<std::string>{"a-03"});
}

TEST(VersionFindings, ReportsDeadNodeWithoutVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) { view.dead("x").versions({}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "table exchanges are refused: only protocol 1 to 5 fits all, and x announces no "
              "versions, which counts as speaking 0");
}

TEST(VersionFindings, AcceptsOverlappingRanges) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.alive("a-02").versions({1, 5, 2, 0, 255, 4});
    });
    EXPECT_EQ(scenario.count(CauseCode::VersionDiffers), 0u) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
