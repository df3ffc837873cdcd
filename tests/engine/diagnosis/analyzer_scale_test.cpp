#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/diagnosis/analyzer.h"
#include "tests/support/analyzed_cluster.h"

/// Tests the analyzer with a thousand polled members.
namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// A simulated cluster with a poller that only fetches member lists and feeds an analyzer.
class PolledAnalysis {
public:
    explicit PolledAnalysis(sim::ClusterOptions options) : simulation(std::move(options)) {
        simulation.recordsEvents = false;
        simulation.onEvent = [this](const poller::PollerEvent& event) {
            if (const auto input = toInput(event)) {
                analyzer.apply(simulation.cluster.now(), *input);
            }
            const auto* progress = std::get_if<poller::PollProgress>(&event);
            if (progress != nullptr && progress->done) {
                ++rounds;
                last = *progress;
            }
        };
    }

    bool pollUntilRound(std::size_t target) {
        return simulation.cluster.runUntil([&] { return rounds >= target; }, 300s);
    }
    const ClusterStatus& status() { return *analyzer.evaluate(simulation.cluster.now()); }
    const std::vector<Finding>& findings() { return status().findings; }
    bool hasFindingFor(const std::vector<CauseCode>& kinds, sim::HostId host) {
        const std::string& name = simulation.cluster.host(host).name();
        return std::any_of(findings().begin(), findings().end(), [&](const Finding& finding) {
            return std::find(kinds.begin(), kinds.end(), finding.cause) != kinds.end() &&
                   std::find(finding.nodes.begin(), finding.nodes.end(), name) !=
                       finding.nodes.end();
        });
    }
    std::string text() {
        std::string all;
        for (const Finding& finding : findings()) {
            all += std::string(causeName(finding.cause)) + ": " + finding.text.english() + "\n";
        }
        return all;
    }

    test::PolledCluster simulation;
    Analyzer analyzer;
    std::size_t rounds = 0;
    poller::PollProgress last;
};

TEST(AnalyzerScale, FindsAllFaultsAmongThousandMembers) {
    const std::vector<CauseCode> kFailureCauses = {CauseCode::Dead,        CauseCode::Suspected,
                                                   CauseCode::Unreachable, CauseCode::Hung,
                                                   CauseCode::Restarting,  CauseCode::Partition};
    auto options = test::convergedCluster(1000);
    const std::vector<sim::HostId> narrow = {77, 78};
    for (const sim::HostId host : narrow) {
        options.nodeOverrides[host] = options.node;
        options.nodeOverrides[host].versions.pMax = 4;
    }
    const std::vector<sim::HostId> stopped = {3, 40, 250, 600, 999};
    PolledAnalysis polled(options);
    for (std::size_t i = 0; i < stopped.size(); ++i) {
        ASSERT_TRUE(i % 2 == 0 ? polled.simulation.cluster.apply(sim::Kill{stopped[i]})
                               : polled.simulation.cluster.apply(sim::Pause{stopped[i]}));
    }
    polled.simulation.cluster.runFor(5s);
    polled.simulation.command(poller::PollCluster{{polled.simulation.addressOf(500)}, 5s});
    // Poll for several rounds, because a node that has only just stopped is first diagnosed as
    // restarting.
    ASSERT_TRUE(polled.pollUntilRound(6));

    EXPECT_EQ(polled.status().matrix.members().size(), 1000u);
    EXPECT_EQ(polled.status().matrix.observers().size(), 1000u - stopped.size());
    for (std::size_t i = 0; i < stopped.size(); ++i) {
        const CauseCode cause = i % 2 == 0 ? CauseCode::Dead : CauseCode::Hung;
        EXPECT_TRUE(polled.hasFindingFor({cause}, stopped[i])) << stopped[i] << "\n"
                                                               << polled.text();
    }
    for (const sim::HostId host : narrow) {
        EXPECT_TRUE(polled.hasFindingFor({CauseCode::VersionDiffers}, host)) << polled.text();
    }
    // No other node is reported as down.
    for (const Finding& finding : polled.findings()) {
        const bool reportsFailure = std::find(kFailureCauses.begin(), kFailureCauses.end(),
                                              finding.cause) != kFailureCauses.end() &&
                                    !finding.nodes.empty();
        EXPECT_TRUE(!reportsFailure ||
                    std::any_of(stopped.begin(), stopped.end(),
                                [&](sim::HostId host) {
                                    return polled.simulation.cluster.host(host).name() ==
                                           finding.nodes.front();
                                }))
            << finding.text.english();
    }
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
