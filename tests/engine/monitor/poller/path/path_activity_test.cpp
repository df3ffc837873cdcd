#include "engine/monitor/poller/path/path_activity.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

/// A polled cluster of three nodes. The probes address the second node.
struct ProbedCluster : test::PolledCluster {
    explicit ProbedCluster(sim::ClusterOptions options = test::convergedCluster(3))
        : PolledCluster(std::move(options)) {
        run(PollCluster{{addressOf(1)}});
    }
    void inject(const sim::Fault& fault) { ASSERT_TRUE(cluster.apply(fault)); }
    PingSeriesCompleted runSeries() {
        run(SendPingSeries{"n-0002", cluster.host(2).address()});
        return all<PingSeriesCompleted>().at(0);
    }
    PaddedPingsCompleted runPaddedPings() {
        run(SendPaddedPings{"n-0002", cluster.host(2).address()});
        return all<PaddedPingsCompleted>().back();
    }
};

TEST(PathActivity, SeriesCountsLateAcks) {
    ProbedCluster polled;
    polled.inject(sim::SetLatency{{polled.id()}, sim::Latency::constant(1s)});
    const PingSeriesCompleted series = polled.runSeries();
    EXPECT_GT(series.pings.size(), 20u);
    for (const PingSample& ping : series.pings) {
        EXPECT_GE(ping.rtt, 2s);
    }
    ASSERT_FALSE(series.peers.empty());
    EXPECT_TRUE(std::ranges::all_of(series.peers, &PeerProbe::isAcked));
}

TEST(PathActivity, SeriesNeverPairsNodesOfSeparateClusters) {
    ProbedCluster polled;
    polled.inject(sim::Cut{2, 1});
    polled.inject(sim::Cut{2, 3});
    polled.cluster.runFor(120s);
    polled.run(PollCluster{{polled.addressOf(1), polled.addressOf(2)}});
    const std::uint64_t before = polled.poller().counters().indirectProbes;
    EXPECT_FALSE(polled.runSeries().pings.empty());
    EXPECT_EQ(polled.poller().counters().indirectProbes, before);
}

TEST(PathActivity, SeriesSlowsDownWithoutAcks) {
    ProbedCluster polled;
    polled.inject(sim::Pause{2});
    const PingSeriesCompleted series = polled.runSeries();
    EXPECT_LE(series.pings.size(), 12u);
    EXPECT_FALSE(series.pings.back().rtt);
}

TEST(PathActivity, PaddedPingsFindTheMtuWithEncryptionAndLabel) {
    for (const bool isSecured : {false, true}) {
        sim::ClusterOptions options = test::convergedCluster(3);
        if (isSecured) {
            options.security = {{base::Bytes(16, 7)}, "blue"};
        }
        ProbedCluster polled(options);
        EXPECT_EQ(polled.runPaddedPings().result, PaddedPingsCompleted::Result::NoLimit);
        polled.inject(sim::SetMtu{{2}, 1280});
        const PaddedPingsCompleted padded = polled.runPaddedPings();
        EXPECT_EQ(padded.result, PaddedPingsCompleted::Result::Limited);
        EXPECT_EQ(padded.maxPacketSize, 1280u);
    }
}

TEST(PathActivity, PaddedPingsFindNoLimitInRandomLoss) {
    ProbedCluster polled;
    for (const double loss : {0.3, 1.0}) {
        polled.inject(sim::SetLoss{{polled.id()}, loss});
        for (int i = 0; i < 20; ++i) {
            EXPECT_NE(polled.runPaddedPings().result, PaddedPingsCompleted::Result::Limited);
        }
    }
}

TEST(PathActivity, RejectsDuplicates) {
    ProbedCluster polled;
    const SendPingSeries series{"n-0002", polled.cluster.host(2).address()};
    const PollerCommandId first = polled.command(series);
    EXPECT_FALSE(polled.run(series)->ok);
    EXPECT_TRUE(polled.await(first)->ok);
}

TEST(PathActivity, ObeysTheSubnetLimit) {
    PollerOptions options;
    options.maxOutsideHosts = 0;
    test::PolledCluster polled(test::convergedCluster(3), options);
    polled.run(PollCluster{{"198.51.100.1"}});
    polled.run(FetchMembers{polled.addressOf(1)});
    EXPECT_FALSE(polled.run(SendPingSeries{"n-0002", polled.cluster.host(2).address()})->ok);
}

TEST(PathActivity, SamplingCorrectsATimeoutWhenTheAckArrives) {
    ProbedCluster polled;
    polled.inject(sim::SetLatency{{polled.id()}, sim::Latency::constant(1s)});
    polled.command(SampleGossip{0.2});
    polled.cluster.runFor(4s);
    const auto pings = polled.all<PingCompleted>();
    ASSERT_EQ(pings.size(), 2u);
    EXPECT_FALSE(pings[0].rtt);
    EXPECT_TRUE(pings[1].rtt && pings[1].isLate);
}

}  // namespace
}  // namespace swimscope::poller
