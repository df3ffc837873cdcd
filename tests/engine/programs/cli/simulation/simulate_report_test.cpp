#include "engine/programs/cli/simulation/simulate_report.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

SimulationResult result() {
    SimulationResult result;
    result.hash = 0xab;
    result.nodes = 8;
    result.virtualSeconds = 60;
    result.convergedAt = base::Instant(1500ms);
    result.detectionMedian = 5s;
    result.detection99 = 7s;
    result.messagesPerNode = 12.5;
    return result;
}

TEST(SimulateReport, FormatsTextTable) {
    const std::string text = resultText(result());
    EXPECT_NE(text.find("converged        since 1.500 s\n"), std::string::npos) << text;
    EXPECT_NE(text.find("detection time   5.000 s median, 7.000 s p99\n"), std::string::npos);
    EXPECT_NE(text.find("hash             00000000000000ab\n"), std::string::npos);
}

TEST(SimulateReport, FormatsJsonWithNulls) {
    SimulationResult some = result();
    some.problems = {"line 3: \"no\""};
    const std::string line = resultJson(some);
    EXPECT_NE(line.find("\"hash\":\"00000000000000ab\""), std::string::npos) << line;
    EXPECT_NE(line.find("\"detectionMs\":{\"median\":5000.000,\"p99\":7000.000}"),
              std::string::npos);
    EXPECT_NE(line.find("\"problems\":[\"line 3: \\\"no\\\"\"]"), std::string::npos) << line;
    some.convergedAt.reset();
    some.detectionMedian.reset();
    EXPECT_NE(resultJson(some).find("\"converged\":false,\"convergedMs\":null"), std::string::npos);
}

TEST(SimulateReport, CollectsMetricsFromCluster) {
    sim::ClusterOptions options;
    options.nodes = 4;
    options.converged = true;
    sim::Cluster cluster(options);
    cluster.runFor(5s);
    const SimulationResult collected = collectResult(cluster);
    EXPECT_EQ(collected.hash, cluster.traceHash());
    EXPECT_EQ(collected.virtualSeconds, 5);
    EXPECT_GT(collected.messagesPerNode, 1);
}

}  // namespace
}  // namespace swimscope::cli
