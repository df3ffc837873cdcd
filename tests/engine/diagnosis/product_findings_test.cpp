#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

TEST(ProductFindings, ReportsMembersOfDifferentProduct) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("c", 3), [](ViewBuilder& view) {
        view.alive("c-01").tags({{"role", "consul"}, {"dc", "fra"}});
        view.alive("c-02").tags({{"role", "node"}, {"dc", "fra"}});
        view.alive("c-03").tags({{"role", "nomad"}, {"region", "eu"}});
        view.alive("us").tags({{"swimscope", "0.1.0"}});
    });
    ASSERT_EQ(scenario.text(CauseCode::Merged),
              "Two clusters merged: c-03 runs Nomad in a cluster of 2 Consul nodes");
    EXPECT_EQ(scenario.find(CauseCode::Merged)->nodes, std::vector<std::string>{"c-03"});
}

}  // namespace
}  // namespace swimscope::diagnosis
