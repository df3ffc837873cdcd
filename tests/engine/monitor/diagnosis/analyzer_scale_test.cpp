#include <map>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/analyzed_cluster.h"

/// Tests the analyzer with a thousand members.
namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

TEST(AnalyzerScale, FindsAllFaultsAmongThousandMembers) {
    auto options = test::convergedCluster(1000);
    for (const sim::HostId host : {77, 78}) {
        options.nodeOverrides[host] = options.node;
        options.nodeOverrides[host].versions.pMax = 4;
    }
    test::AnalyzedCluster analysis(options, [](sim::Cluster& cluster, auto& settings) {
        settings.allowAnySubnet = true;
        for (const sim::Fault& fault : std::vector<sim::Fault>{
                 sim::Kill{3}, sim::Pause{40}, sim::Kill{250}, sim::Pause{600}, sim::Kill{999}}) {
            ASSERT_TRUE(cluster.apply(fault));
        }
        cluster.runFor(5s);
    });
    analysis.run(60s);

    EXPECT_EQ(analysis.status().matrix.members().size(), 1000u);
    std::multimap<std::string, std::string> causes;
    for (const Finding& finding : analysis.status().findings) {
        for (const std::string& node : finding.nodes) {
            causes.emplace(node, causeName(finding.cause));
        }
    }
    const std::multimap<std::string, std::string> expected = {{"n-0003", "dead"},
                                                              {"n-0040", "hung"},
                                                              {"n-0077", "version-differs"},
                                                              {"n-0078", "version-differs"},
                                                              {"n-0250", "dead"},
                                                              {"n-0600", "hung"},
                                                              {"n-0999", "dead"}};
    EXPECT_EQ(causes, expected) << analysis.dump();
}

TEST(AnalyzerScale, HealthyClusterWithKeyAndLabelHasNoFindings) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        auto options = test::convergedCluster(12, seed);
        options.security.keys = {base::Bytes(32, static_cast<std::uint8_t>(seed))};
        options.security.label = "lab";
        test::AnalyzedCluster analysis(options);
        EXPECT_TRUE(analysis.run(30s, [&] { return !analysis.history.empty(); }))
            << "seed " << seed << "\n"
            << analysis.dump();
        EXPECT_EQ(analysis.status().matrix.observers().size(), 12u);
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
