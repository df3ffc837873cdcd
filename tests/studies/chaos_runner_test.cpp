#include "tests/studies/chaos_runner.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

TEST(ChaosRunner, ViolatesNoInvariants) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const ChaosResult result = ChaosRunner(seed).run();
        for (const std::string& problem : result.problems) {
            ADD_FAILURE() << problem << "; reproduce with: " << result.reproCommand();
        }
        EXPECT_FALSE(result.scriptLines.empty());
    }
}

TEST(ChaosRunner, SameSeedGivesSameScriptAndHash) {
    const ChaosResult one = ChaosRunner(5).run();
    const ChaosResult two = ChaosRunner(5).run();
    EXPECT_EQ(one.scriptLines, two.scriptLines);
    EXPECT_EQ(one.hash, two.hash);
    EXPECT_NE(ChaosRunner(6).run().hash, one.hash);
    EXPECT_EQ(one.reproCommand(), "swimscope-study chaos --seed 5");
}

TEST(ChaosRunner, SeedsVaryClusterOptions) {
    std::size_t encrypted = 0;
    std::size_t compressed = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const ChaosRunner runner(seed);
        const ClusterOptions& options = runner.options();
        EXPECT_GE(options.nodes, 5u);
        EXPECT_LE(options.nodes, 9u);
        encrypted += options.security.keys.empty() ? 0 : 1;
        compressed += options.node.enableCompression ? 1 : 0;
    }
    EXPECT_GT(encrypted, 5u);
    EXPECT_GT(compressed, 5u);
}

TEST(ChaosRunner, FullConvergenceIncludesMetadata) {
    ClusterOptions options;
    options.nodes = 4;
    options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    options.converged = true;
    Cluster cluster(options);
    EXPECT_TRUE(isFullyConverged(cluster));
    EXPECT_TRUE(cluster.apply(SetMeta{2, base::toBytes(std::string_view("new"))}));
    EXPECT_TRUE(cluster.convergence().isConverged());
    EXPECT_FALSE(isFullyConverged(cluster));
    EXPECT_TRUE(cluster.runUntil([&] { return isFullyConverged(cluster); }, 60s));
}

TEST(ChaosRunner, BoundGrowsWithClusterSize) {
    const auto local = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    EXPECT_LT(convergenceBound(local, 5), convergenceBound(local, 9));
    EXPECT_GT(convergenceBound(local, 5), 60s);
    EXPECT_LT(convergenceBound(local, 9), 10min);
}

}  // namespace
}  // namespace swimscope::sim
