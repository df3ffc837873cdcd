#include "engine/simulator/sim/cluster/cluster.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

ClusterOptions localOptions(std::size_t nodes, std::uint64_t seed = 1) {
    ClusterOptions options;
    options.nodes = nodes;
    options.seed = seed;
    options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    return options;
}

TEST(Cluster, ColdStartConverges) {
    Cluster cluster(localOptions(20));
    EXPECT_TRUE(cluster.runUntil(
        [&] {
            return cluster.convergence().isConverged() &&
                   cluster.convergence().participantCount() == 20;
        },
        30s));
    for (HostId id = 1; id <= cluster.size(); ++id) {
        EXPECT_EQ(cluster.host(id).node().liveCount(), 20u);
    }
    EXPECT_EQ(cluster.host(3).name(), "n-0003");
    EXPECT_EQ(cluster.find("n-0003"), 3u);
}

TEST(Cluster, SameSeedGivesSameHash) {
    const auto hash = [](std::uint64_t seed) {
        Cluster cluster(localOptions(10, seed));
        cluster.runFor(20s);
        return cluster.traceHash();
    };
    EXPECT_EQ(hash(1), hash(1));
    EXPECT_NE(hash(1), hash(2));
}

TEST(Cluster, SteppingMatchesContinuousRun) {
    Cluster whole(localOptions(8));
    whole.runUntil(base::Instant(10s));
    Cluster stepped(localOptions(8));
    while (stepped.nextEventTime() && *stepped.nextEventTime() <= base::Instant(10s)) {
        stepped.step();
    }
    EXPECT_EQ(stepped.traceHash(), whole.traceHash());
    EXPECT_EQ(stepped.stepCount(), whole.stepCount());
}

TEST(Cluster, ConvergedStartAgreesImmediately) {
    auto options = localOptions(30);
    options.converged = true;
    Cluster cluster(options);
    EXPECT_TRUE(cluster.convergence().isConverged());
    EXPECT_EQ(cluster.convergence().participantCount(), 30u);
    cluster.runFor(10s);
    EXPECT_TRUE(cluster.convergence().isConverged());
    EXPECT_EQ(cluster.statistics().falseDeaths(), 0u);
}

TEST(Cluster, ConvergesWithEncryptionAndCompression) {
    auto options = localOptions(6);
    options.security = {{base::Bytes(16, 7)}, "blue"};
    options.node.enableCompression = true;
    Cluster cluster(options);
    EXPECT_TRUE(cluster.runUntil(
        [&] {
            return cluster.convergence().isConverged() &&
                   cluster.convergence().participantCount() == 6;
        },
        30s));
}

TEST(Cluster, AppliesPerHostOptions) {
    auto options = localOptions(3);
    options.nodeOverrides[2] = options.node;
    options.nodeOverrides[2].gossipNodes = 7;
    Cluster cluster(options);
    cluster.runFor(2s);
    EXPECT_EQ(cluster.host(1).node().options().gossipNodes, options.node.gossipNodes);
    EXPECT_EQ(cluster.host(2).node().options().gossipNodes, 7u);
}

}  // namespace
}  // namespace swimscope::sim
