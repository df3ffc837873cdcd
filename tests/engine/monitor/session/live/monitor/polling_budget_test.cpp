// Tests the traffic and detection goals of a session that samples a simulated cluster.

#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/monitor/poller/traffic_budget.h"
#include "tests/engine/monitor/session/live/laptop.h"
#include "tests/support/analyzed_cluster.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;
using diagnosis::CauseCode;
using diagnosis::Verdict;

/// A session that has observed a healthy cluster for long enough to poll only a sample.
struct SampledCluster : test::AnalyzedCluster {
    explicit SampledCluster(std::size_t nodes, AccessMode mode = AccessMode::Observe,
                            std::uint64_t rateLimit = LiveSettings().rateLimit)
        : AnalyzedCluster(makeOptions(nodes), [=](sim::Cluster&, LiveSettings& settings) {
              settings.mode = mode;
              settings.rateLimit = rateLimit;
              settings.allowAnySubnet = true;
          }) {
        polled.host.onRecord = [this, next = polled.host.onRecord](const auto& record) {
            if (const auto* metrics = std::get_if<events::PollerMetrics>(&record.event)) {
                traffic = *metrics;
            }
            next(record);
        };
        run(40s);
    }
    /// The metadata has the size of compressed Consul tags.
    static sim::ClusterOptions makeOptions(std::size_t nodes) {
        sim::ClusterOptions options = test::convergedCluster(nodes);
        options.meta = [](sim::HostId) { return base::Bytes(48, 'x'); };
        return options;
    }

    void inject(const sim::Fault& fault) { ASSERT_TRUE(polled.cluster.apply(fault)); }
    std::uint64_t totalBytes() const { return traffic.totalBytesSent + traffic.totalBytesReceived; }
    /// Runs for `duration` and returns the number of polls that returned a member list.
    std::uint64_t countPolls(base::Duration duration) {
        const std::uint64_t before = traffic.fetches - traffic.failed;
        run(duration);
        return traffic.fetches - traffic.failed - before;
    }
    bool waitForAnyFinding(base::Duration timeout) {
        return !run(timeout, [this] { return !status().findings.empty(); });
    }
    /// Returns true if the cluster is healthy throughout `duration`.
    bool staysHealthy(base::Duration duration) {
        return run(duration, [this] { return !status().headline.isHealthy(); });
    }
    bool isMarkedDead(const std::string& name) const {
        const swim::MemberTable& table = polled.cluster.node(1)->table();
        return table.state(table.find(name)) == swim::State::Dead;
    }

    events::PollerMetrics traffic;
};

TEST(SeedPolling, IdentifiesASeedThatLeftButStillRuns) {
    sim::Cluster cluster(test::convergedCluster(4));
    ASSERT_TRUE(cluster.apply(sim::LeaveGracefully{2, /*keepRunning=*/true}));
    cluster.runFor(3s);
    SimulatedHost host(cluster);
    LiveSettings settings = host.makeSettings(AccessMode::Observe);
    settings.seeds = {cluster.addressOf(2).toString()};
    settings.allowAnySubnet = true;
    ASSERT_TRUE(host.start(settings));
    cluster.runFor(1s);
    EXPECT_TRUE(host.status().matrix.findObserver(cluster.host(2).name()));
    cluster.runFor(60s);
    ASSERT_EQ(host.status().findings.size(), 1U);
    EXPECT_EQ(host.status().findings[0].cause, CauseCode::LeftButRunning);
}

struct BudgetGoal {
    const char* name;
    std::size_t nodes;
    std::uint64_t bytesPerSecond;
};

class PollingGoals : public testing::TestWithParam<BudgetGoal> {};

TEST_P(PollingGoals, HealthyClusterIsCheapAndCrashIsFound) {
    SampledCluster session(GetParam().nodes);
    const std::uint64_t bytes = session.totalBytes();
    const std::uint64_t fetches = session.traffic.fetches;
    EXPECT_TRUE(session.staysHealthy(150s)) << session.status().headline.text.english();
    EXPECT_LE((session.totalBytes() - bytes) / 150, GetParam().bytesPerSecond);
    EXPECT_LE(session.traffic.fetches - fetches, 150u / 4);
    EXPECT_EQ(session.dump(), "");

    session.inject(sim::Kill{7});
    base::Instant deadline = session.polled.cluster.now() + 35s;
    if (GetParam().nodes <= 50) {
        EXPECT_TRUE(session.waitForAnyFinding(15s));
    } else {
        ASSERT_FALSE(session.run(120s, [&] { return session.isMarkedDead("n-0007"); }));
        deadline = session.polled.cluster.now() + 10s;
    }
    EXPECT_FALSE(session.run(deadline - session.polled.cluster.now(), [&] {
        return session.find(CauseCode::Dead, "n-0007") &&
               session.status().find("n-0007")->verdict() == Verdict::Dead;
    })) << session.dump();
}

TEST_P(PollingGoals, ChecksFinishWithinLimitOfOneShotStatus) {
    test::AnalyzedCluster session(
        SampledCluster::makeOptions(GetParam().nodes),
        [](sim::Cluster&, LiveSettings& settings) { settings.allowAnySubnet = true; });
    EXPECT_FALSE(session.run(15s, [&] {
        const diagnosis::ClusterStatus& status = session.status();
        return status.headline.isHealthy() && !status.hasPendingCheck() &&
               status.probeRequests.empty();
    })) << session.status().headline.text.english();
}

INSTANTIATE_TEST_SUITE_P(Sizes, PollingGoals,
                         testing::Values(BudgetGoal{"TwentyNodes", 20, 2'200},
                                         BudgetGoal{"FiftyNodes", 50, 3'200},
                                         BudgetGoal{"ThousandNodes", 1000, 50'000}),
                         [](const auto& test) { return test.param.name; });

TEST(PollingBudget, FindsHangInSampledCluster) {
    SampledCluster session(50);
    session.inject(sim::Pause{7});
    EXPECT_TRUE(session.waitForFinding(CauseCode::Hung, "n-0007", 30s)) << session.dump();
}

TEST(PollingBudget, FindsPartitionAndKeepsItWhileSampling) {
    SampledCluster session(30);
    std::vector<std::vector<sim::HostId>> groups(2);
    for (sim::HostId id = 1; id <= 30; ++id) {
        groups[id > 24 ? 1 : 0].push_back(id);
    }
    session.inject(sim::Partition{groups});
    const base::Instant deadline = session.polled.cluster.now() + 35s;
    EXPECT_TRUE(session.waitForAnyFinding(15s));
    ASSERT_TRUE(
        session.waitForFinding(CauseCode::Partition, "", deadline - session.polled.cluster.now()))
        << session.dump();
    session.run(200s);
    EXPECT_TRUE(session.run(150s, [&] {
        const auto& found = session.status().partitions;
        return found.size() != 2 || found[0].size() != 24 || found[1].size() != 6;
    }));
    EXPECT_LE(session.countPolls(30s), 45u);
}

TEST(PollingBudget, FindsCrashWithoutUdp) {
    SampledCluster session(50, events::AccessMode::ObserveTcp);
    EXPECT_TRUE(session.staysHealthy(150s)) << session.status().headline.text.english();
    session.inject(sim::Kill{7});
    EXPECT_TRUE(session.waitForAnyFinding(15s));
    EXPECT_TRUE(session.waitForFinding(CauseCode::Dead, "n-0007", 20s)) << session.dump();
}

TEST(PollingBudget, ReturnsToSamplingWhileNodeStaysDead) {
    SampledCluster session(20);
    session.inject(sim::Kill{7});
    session.run(200s);
    EXPECT_LE(session.countPolls(60s), 15u);
    EXPECT_TRUE(session.find(CauseCode::Dead, "n-0007"));
}

TEST(PollingBudget, ViewsFromBeforeChangeCauseNoFinding) {
    // At this limit a wide round covers only a part of the cluster.
    SampledCluster session(40, events::AccessMode::Observe, 12'000);
    session.run(100s);
    session.inject(sim::LeaveGracefully{9});
    session.inject(sim::AddHost{});
    EXPECT_TRUE(session.run(150s, [&] {
        const diagnosis::ClusterStatus& status = session.status();
        return status.counts.disputed + status.counts.dead + status.partitions.size() > 0 ||
               status.headline.isAlarm();
    })) << session.dump();
    EXPECT_TRUE(session.status().headline.isHealthy()) << session.status().headline.text.english();
}

TEST(PollingBudget, RefreshObeysLimitWithoutStarvingPings) {
    SampledCluster session(40, events::AccessMode::Observe, 6'000);
    std::size_t polled = 0;
    session.polled.onEvent = [&polled](const poller::PollerEvent& event) {
        const auto* progress = std::get_if<poller::PollProgress>(&event);
        if (progress && progress->done && progress->scope == poller::PollScope::Full) {
            polled = progress->answered;
        }
    };
    const events::PollerMetrics before = session.traffic;
    const std::uint64_t bytes = session.totalBytes();
    session.polled.host.submit(RefreshCommand{});
    EXPECT_TRUE(session.staysHealthy(30s));
    EXPECT_LE(session.totalBytes() - bytes, 33u * 6'000);
    EXPECT_GE(session.traffic.pings - before.pings, 80u);
    EXPECT_EQ(polled, 0u);

    session.polled.host.submit(SetPollingCommand{.rateLimit = 1'000'000});
    session.run(2s);
    EXPECT_EQ(polled, 40u);
    EXPECT_EQ(session.traffic.failed, 0u);
}

TEST(PollingBudget, PauseSendsNothingAndReportsNothing) {
    SampledCluster session(6);
    session.polled.host.submit(SetPollingCommand{.paused = true});
    session.run(5s);
    session.takeChanges();
    const std::uint64_t bytes = session.totalBytes();
    session.run(5min);
    EXPECT_EQ(session.totalBytes(), bytes);
    EXPECT_TRUE(session.status().isPaused);
    EXPECT_FALSE(session.status().headline.isHealthy());
    EXPECT_EQ(session.status().counts.alive, 6u);

    session.polled.host.submit(RefreshCommand{});
    EXPECT_EQ(session.countPolls(1min), 6u);
    EXPECT_TRUE(session.status().isPaused);
    const std::uint64_t bytesAfterRefresh = session.totalBytes();
    session.run(1min);
    EXPECT_EQ(session.totalBytes(), bytesAfterRefresh);

    session.polled.host.submit(SetPollingCommand{.paused = false});
    session.run(1s);
    EXPECT_TRUE(session.staysHealthy(30s));
    EXPECT_TRUE(session.takeChanges().empty());
}

TEST(PollingBudget, ResumeFindsSeedThatDiedDuringPause) {
    SampledCluster session(6);
    session.polled.host.submit(SetPollingCommand{.paused = true});
    session.inject(sim::Kill{1});
    session.run(5min);
    EXPECT_EQ(session.dump(), "");
    session.polled.host.submit(SetPollingCommand{.paused = false});
    EXPECT_TRUE(session.waitForFinding(CauseCode::Dead, "gone while not observed", 15s))
        << session.dump();
    EXPECT_TRUE(session.dump().contains("n-0001")) << session.dump();
    EXPECT_TRUE(std::ranges::none_of(session.takeChanges(), [](const diagnosis::Change& change) {
        return change.kind == diagnosis::Change::Kind::ConnectionLost;
    }));
}

TEST(PollingBudget, LocalNodeRunsAndIsCountedDuringPause) {
    SampledCluster session(6, events::AccessMode::Join);
    session.polled.host.submit(SetPollingCommand{.paused = true});
    session.run(5s);
    const std::uint64_t bytes = session.totalBytes();
    EXPECT_EQ(session.countPolls(1min), 0u);
    EXPECT_GT(session.totalBytes(), bytes + 60 * poller::estimateUdpBytes(2, 0));
    const swim::MemberTable& table = session.polled.cluster.node(1)->table();
    EXPECT_EQ(table.state(table.find("swimscope")), swim::State::Alive);
    EXPECT_EQ(session.dump(), "");
}

TEST(ObservedHealth, IsNeverHealthyWhileANodeOnlyAcksPings) {
    Laptop laptop;
    laptop.settings.mode = AccessMode::Observe;
    ASSERT_TRUE(laptop.cluster.apply(sim::Block{{.from = 2}, sim::Transport::Stream}));
    laptop.start();
    const auto isHealthy = [&] { return laptop.host.status().headline.isHealthy(); };
    EXPECT_FALSE(laptop.await(isHealthy, 1min)) << laptop.host.status().headline.text.english();

    ASSERT_TRUE(
        laptop.cluster.apply(sim::Block{{.from = 2}, sim::Transport::Stream, /*enabled=*/false}));
    ASSERT_TRUE(laptop.await(isHealthy, 3min));
    EXPECT_FALSE(laptop.await([&] { return !isHealthy(); }, 5min))
        << "routine polls changed the status: " << laptop.host.status().headline.text.english();
}

}  // namespace
}  // namespace swimscope::session
