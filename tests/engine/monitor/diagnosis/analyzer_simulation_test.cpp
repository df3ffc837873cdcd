// Runs the analyzer against clusters of real nodes in virtual time. Healthy clusters must yield no
// findings, and injected faults the matching ones.
#include <algorithm>
#include <cstdlib>
#include <map>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/analyzer.h"
#include "engine/monitor/diagnosis/findings/incident.h"
#include "tests/support/analyzed_cluster.h"
#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzedCluster;
using test::convergedCluster;

std::string reproductionHint(std::uint64_t seed) {
    return "repeat with SWIMSCOPE_SEED=" + std::to_string(seed) + " diagnosis_test " +
           "--gtest_filter=" +
           ::testing::UnitTest::GetInstance()->current_test_info()->test_suite_name() + "." +
           ::testing::UnitTest::GetInstance()->current_test_info()->name();
}

/// Returns the seeds 1 to `count`, or only SWIMSCOPE_SEED if it is set.
std::vector<std::uint64_t> seeds(std::uint64_t count) {
    if (const char* item = std::getenv("SWIMSCOPE_SEED")) {
        return {std::strtoull(item, nullptr, 10)};
    }
    std::vector<std::uint64_t> all;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        all.push_back(seed);
    }
    return all;
}

/// Schedules normal cluster activity: a broadcast or metadata change every 500 ms.
void scheduleLoad(sim::Cluster& cluster, std::uint64_t seed, base::Duration duration) {
    base::Random random(seed);
    for (base::Duration at = 1s; at < duration; at += 500ms) {
        const auto host = static_cast<sim::HostId>(1 + random.nextBelow(cluster.size()));
        const std::string text = "work " + std::to_string(random.nextBelow(1000000));
        const bool meta = random.nextBelow(4) == 0;
        cluster.scheduleAt(cluster.now() + at, [&cluster, host, text, meta] {
            if (meta) {
                EXPECT_TRUE(cluster.apply(
                    sim::SetMeta{host, base::toBytes(std::string_view("v=" + text))}));
            } else {
                EXPECT_TRUE(
                    cluster.apply(sim::BroadcastText{host, base::toBytes(std::string_view(text))}));
            }
        });
    }
}

TEST(AnalyzerSimulation, HealthyClusterUnderLoadHasNoFindings) {
    for (const std::uint64_t seed : seeds(100)) {
        SCOPED_TRACE(reproductionHint(seed));
        AnalyzedCluster analysis(convergedCluster(3 + seed % 18, seed));
        scheduleLoad(analysis.polled.cluster, seed, 25s);
        EXPECT_TRUE(analysis.run(30s, [&] { return !analysis.history.empty(); }))
            << analysis.dump();
        EXPECT_EQ(analysis.status().matrix.observers().size(), analysis.polled.cluster.size());
    }
}

TEST(AnalyzerSimulation, MinorLossAndLatencyCauseNoFindings) {
    for (const std::uint64_t seed : seeds(25)) {
        SCOPED_TRACE(reproductionHint(seed));
        AnalyzedCluster analysis(convergedCluster(3 + seed % 18, seed));
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::SetLoss{{}, 0.02}));
        ASSERT_TRUE(analysis.polled.cluster.apply(
            sim::SetLatency{{}, sim::Latency::lognormal(2ms, /*sigmaPercent=*/80)}));
        scheduleLoad(analysis.polled.cluster, seed, 25s);
        EXPECT_TRUE(analysis.run(30s, [&] { return !analysis.history.empty(); }))
            << analysis.dump();
    }
}

TEST(AnalyzerSimulation, SequentialJoinsCauseNoFindings) {
    for (const std::uint64_t seed : seeds(25)) {
        SCOPED_TRACE(reproductionHint(seed));
        auto options = convergedCluster(3 + seed % 18, seed);
        options.converged = false;
        AnalyzedCluster analysis(std::move(options));
        EXPECT_TRUE(analysis.run(20s, [&] { return !analysis.history.empty(); }))
            << analysis.dump();
        EXPECT_EQ(analysis.status().matrix.observers().size(), analysis.polled.cluster.size());
    }
}

/// Returns the verdict changes of `node` since the last call, in order.
std::vector<Change::Kind> takeVerdictChanges(AnalyzedCluster& analysis, const std::string& node) {
    using enum Change::Kind;
    std::vector<Change::Kind> kinds;
    for (const Change& change : analysis.takeChanges()) {
        const bool verdict = change.kind == Suspected || change.kind == Died ||
                             change.kind == Left || change.kind == Returned;
        if (verdict && change.node == node) {
            kinds.push_back(change.kind);
        }
    }
    return kinds;
}

/// Returns true for a warning or critical finding other than a broken link.
bool blamesMembers(const Finding& finding) {
    return finding.severity != Severity::Info && finding.cause != CauseCode::LinkBroken;
}

/// Two groups cannot reach each other, but one node reaches both and relays their suspicions and
/// refutations. No finding may blame a single node.
TEST(AnalyzerSimulation, BridgedPartitionBlamesNoNode) {
    std::size_t evaluations = 0;
    std::size_t wrong = 0;
    std::map<std::string, int> wrongTitles;
    std::size_t early = 0;
    std::size_t isolatedCount = 0;
    for (const std::uint64_t seed : seeds(20)) {
        SCOPED_TRACE(reproductionHint(seed));
        AnalyzedCluster analysis(convergedCluster(7, seed), 1s,
                                 AnalyzedCluster::AccessMode::ObserveTcp);
        analysis.run(10s);
        for (sim::HostId left = 2; left <= 4; ++left) {
            for (sim::HostId right = 5; right <= 7; ++right) {
                ASSERT_TRUE(analysis.polled.cluster.apply(sim::Cut{left, right}));
            }
        }
        EXPECT_FALSE(analysis.run(60s, [&] {
            ++early;
            isolatedCount += analysis.find(CauseCode::Isolated) ? 1 : 0;
            return analysis.find(CauseCode::LinkBroken, "cluster") != nullptr;
        })) << analysis.dump();
        analysis.run(60s, [&] {
            std::vector<Finding> now;
            for (const Incident& incident : listIncidents(analysis.status())) {
                if (incident.isActive()) {
                    now.push_back(*incident.lead);
                }
            }
            ++evaluations;
            if (const auto found = std::ranges::find_if(now, blamesMembers); found != now.end()) {
                ++wrong;
                ++wrongTitles[found->text.english()];
            }
            return false;
        });
    }
    EXPECT_LT(40 * wrong, evaluations) << testing::PrintToString(wrongTitles);
    EXPECT_LT(20 * isolatedCount, early);
}

TEST(AnalyzerSimulation, KilledMemberBecomesSuspectThenDead) {
    for (const std::uint64_t seed : seeds(10)) {
        SCOPED_TRACE(reproductionHint(seed));
        AnalyzedCluster analysis(convergedCluster(9, seed), 500ms);
        analysis.run(10s);
        analysis.takeChanges();
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::Kill{5}));
        EXPECT_FALSE(analysis.run(60s, [&] {
            return analysis.status().find("n-0005")->verdict() == Verdict::Dead;
        })) << analysis.dump();
        EXPECT_EQ(takeVerdictChanges(analysis, "n-0005"),
                  (std::vector{Change::Kind::Suspected, Change::Kind::Died}));
        // The node's port refuses connections, so the node is reported as dead. The suspicions are
        // evidence for that finding and are not reported separately.
        EXPECT_TRUE(analysis.waitForFinding(CauseCode::Dead, "n-0005", 30s)) << analysis.dump();
        EXPECT_TRUE(analysis.status().find("n-0005")->history()->firstSuspicion) << analysis.dump();
        EXPECT_FALSE(analysis.status().find("n-0005")->suspectedBy().empty()) << analysis.dump();
        EXPECT_EQ(analysis.listFindings(), std::set<std::string>{"dead n-0005"}) << analysis.dump();
    }
}

TEST(AnalyzerSimulation, ReportsPartitionWithBothGroups) {
    for (const std::uint64_t seed : seeds(10)) {
        SCOPED_TRACE(reproductionHint(seed));
        AnalyzedCluster analysis(convergedCluster(10, seed));
        analysis.run(10s);
        ASSERT_TRUE(
            analysis.polled.cluster.apply(sim::Partition{{{1, 2, 3, 4, 5, 6}, {7, 8, 9, 10}}}));
        ASSERT_TRUE(analysis.waitForFinding(CauseCode::Partition, "cluster", 60s))
            << analysis.dump();
        analysis.run(20s);
        EXPECT_EQ(analysis.listFindings(), std::set<std::string>{"partition cluster"})
            << analysis.dump();
        const Finding* split = analysis.find(CauseCode::Partition);
        ASSERT_NE(split, nullptr) << analysis.dump();
        EXPECT_EQ(split->text.english(), "Network partition: 2 groups (6 + 4 nodes)");
        EXPECT_TRUE(
            test::evidenceContains(split, "n-0001, n-0002, n-0003, n-0004, n-0005 and n-0006"));
        EXPECT_TRUE(test::evidenceContains(split, "n-0007, n-0008, n-0009 and n-0010"));
    }
}

TEST(AnalyzerSimulation, ReportsDirectionOfOneWayLink) {
    for (const std::uint64_t seed : seeds(10)) {
        SCOPED_TRACE(reproductionHint(seed));
        AnalyzedCluster analysis(convergedCluster(3 + seed % 8, seed));
        analysis.run(15s);
        ASSERT_TRUE(analysis.polled.cluster.apply(sim::Cut{2, 3, /*oneWay=*/true}));
        ASSERT_TRUE(analysis.waitForFinding(CauseCode::LinkOneWay, "n-0002>n-0003", 60s))
            << analysis.dump();
        EXPECT_EQ(analysis.listFindings(), std::set<std::string>{"link-one-way n-0002>n-0003"})
            << analysis.dump();
        EXPECT_EQ(analysis.find(CauseCode::LinkOneWay)->text.english(),
                  "One-way link: packets from n-0002 to n-0003 are dropped");
        EXPECT_TRUE(test::evidenceContains(analysis.find(CauseCode::LinkOneWay),
                                           "the reverse direction works"));
    }
}

TEST(AnalyzerSimulation, ReverseProbeDetectsRestart) {
    AnalyzedCluster analysis(convergedCluster(6, 3));
    analysis.run(40s);
    ASSERT_TRUE(analysis.polled.cluster.apply(sim::Restart{3, false, std::nullopt}));
    analysis.run(60s);
    const std::vector<Change> changes = analysis.takeChanges();
    EXPECT_EQ(std::ranges::count(changes, Change::Kind::Restarted, &Change::kind), 1);
}

TEST(AnalyzerSimulation, FindsDeadNodesAmongThousandMembers) {
    AnalyzedCluster analysis(
        convergedCluster(1000, 7),
        [](sim::Cluster&, session::LiveSettings& settings) { settings.allowAnySubnet = true; });
    analysis.run(30s);
    EXPECT_TRUE(analysis.history.empty()) << analysis.dump();
    EXPECT_TRUE(analysis.status().headline.isHealthy())
        << analysis.status().headline.text.english();
    EXPECT_EQ(analysis.status().matrix.members().size(), 1000u);
    ASSERT_TRUE(analysis.polled.cluster.apply(sim::Kill{500}));
    ASSERT_TRUE(analysis.polled.cluster.apply(sim::Kill{501}));
    EXPECT_FALSE(analysis.run(120s, [&] {
        EXPECT_EQ(analysis.status().counts.unknown, 0u);
        const auto isNamed = [&](const char* node) {
            return std::ranges::any_of(analysis.status().findings, [node](const Finding& finding) {
                return finding.cause == CauseCode::Dead &&
                       std::ranges::count(finding.nodes, node) > 0;
            });
        };
        return isNamed("n-0500") && isNamed("n-0501") && analysis.status().counts.dead == 2;
    })) << analysis.dump();
    EXPECT_EQ(analysis.find(CauseCode::Partition), nullptr) << analysis.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
