// Checks the diagnosis at the start and the end of partitions, when only some links are retested.

#include <set>
#include <string>

#include <gtest/gtest.h>

#include "tests/support/recorded_cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Separates a random group of at least two nodes for about `duration`, and then heals the cluster.
void runPartition(Cluster& cluster, base::Random& random, base::Duration duration) {
    std::set<HostId> group;
    for (const std::size_t size = 2 + random.next() % (cluster.size() / 2 - 1);
         group.size() < size;) {
        group.insert(static_cast<HostId>(1 + random.next() % cluster.size()));
    }
    ASSERT_TRUE(cluster.apply(Partition{{{group.begin(), group.end()}}}));
    cluster.runFor(duration + std::chrono::milliseconds(random.next() % 4000));
    ASSERT_TRUE(cluster.apply(Heal{}));
    cluster.runFor(std::chrono::milliseconds(random.next() % 10'000));
    // These joins replace Serf's reconnection to failed nodes, which is not simulated.
    for (HostId host = 1; host <= cluster.size(); ++host) {
        if (!group.contains(host)) {
            ASSERT_TRUE(cluster.apply(JoinHosts{host, {*group.begin()}}));
            cluster.runFor(1s);
        }
    }
}

/// The parameter is the random seed.
class PartitionSeries : public testing::TestWithParam<unsigned> {};

TEST_P(PartitionSeries, StatesNoOtherCause) {
    std::set<std::string> causes;
    ClusterOptions options = test::RecordedCluster::makeOptions(6 + GetParam() % 7);
    options.seed = GetParam();
    test::RecordedCluster observed(options);
    observed.connect({});
    observed.hosts.back()->onRecord = [&causes](const events::EventRecord& record) {
        if (const auto* updated = std::get_if<events::StatusEvaluated>(&record.event)) {
            for (const diagnosis::Finding& finding : updated->status->findings) {
                if (!isSymptom(finding.cause) && finding.severity != diagnosis::Severity::Info) {
                    causes.insert(causeName(finding.cause));
                }
            }
        }
    };
    observed.cluster.runFor(20s);
    base::Random random(GetParam());
    for (int round = 0; round < 4; ++round) {
        runPartition(observed.cluster, random, 8s);
        observed.cluster.runFor(30s);
    }
    EXPECT_EQ(causes, std::set<std::string>{"partition"});
}

// These seeds have produced packet-loss, isolated and partial-partition.
INSTANTIATE_TEST_SUITE_P(Regressions, PartitionSeries, testing::Values(16, 17, 21, 22, 29, 125));

}  // namespace
}  // namespace swimscope::sim
