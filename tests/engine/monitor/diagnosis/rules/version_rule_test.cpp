#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

TEST(VersionRule, BlamesNodeOutsideRange) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-04").versions({1, 5, 2, 0, 255, 0}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on a-04");
    EXPECT_TRUE(test::evidenceContains(
        scenario.find(CauseCode::VersionDiffers),
        "delegate protocol version 0 and supports 0 to 255, but the other nodes support 2 to 5"));
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->nodes, std::vector<std::string>{"a-04"});
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->severity, Severity::Critical);
}

TEST(VersionRule, BlamesNodeThatNarrowsRange) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-01").versions({1, 1, 1, 2, 5, 4}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on a-01");
    EXPECT_TRUE(
        test::evidenceContains(scenario.find(CauseCode::VersionDiffers),
                               "version 1 and supports 1, but the other nodes support 1 to 5"));
}

TEST(VersionRule, BlamesOutlierIfRangesAreDisjoint) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 4),
                     [](ViewBuilder& view) { view.alive("a-03").versions({6, 7, 6, 2, 5, 4}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on a-03");
    EXPECT_TRUE(test::evidenceContains(
        scenario.find(CauseCode::VersionDiffers),
        "version 6 and supports 6 to 7, but the other nodes support 1 to 5"));
    EXPECT_EQ(scenario.find(CauseCode::VersionDiffers)->nodes, std::vector<std::string>{"a-03"});
}

TEST(VersionRule, ReportsDeadNodeWithoutVersions) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) { view.dead("x").versions({}); });
    EXPECT_EQ(scenario.text(CauseCode::VersionDiffers),
              "Push/pull rejected: incompatible protocol version on x");
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::VersionDiffers),
                                       "'x' advertises no protocol version"));
}

TEST(VersionRule, AcceptsOverlappingRanges) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3),
                     [](ViewBuilder& view) { view.alive("a-02").versions({1, 5, 2, 0, 255, 4}); });
    EXPECT_EQ(scenario.count(CauseCode::VersionDiffers), 0u) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
