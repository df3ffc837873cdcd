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
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on a-04");
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                          "Only delegate protocol versions 2 to 5 are supported by all nodes"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "a-04 uses version 0 and supports 0 to 255"));
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->nodes, std::vector<std::string>{"a-04"});
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->severity, Severity::Critical);
}

TEST(VersionFindings, BlamesNodeThatNarrowsRange) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4), [](ViewBuilder& view) {
        view.alive("a-01").versions({1, 1, 1, 2, 5, 4});
    });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on a-01");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "Only protocol versions 1 to 1 are supported by all nodes"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "a-01 uses version 1 and supports 1 to 1"));
}

TEST(VersionFindings, BlamesOutlierIfRangesAreDisjoint) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4), [](ViewBuilder& view) {
        view.alive("a-03").versions({6, 7, 6, 2, 5, 4});
    });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on a-03");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "No protocol version is supported by all nodes"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "a-03 uses version 6 and supports 6 to 7"));
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->nodes, std::vector<std::string>{"a-03"});
}

TEST(VersionFindings, ReportsDeadNodeWithoutVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) { view.dead("x").versions({}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on x");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::VersionDiffers),
                                  "Only protocol versions 1 to 5 are supported by all nodes"));
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::VersionDiffers),
                                       "x advertises no versions, which counts as version 0"));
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
