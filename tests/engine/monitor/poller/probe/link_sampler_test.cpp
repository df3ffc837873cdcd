#include "engine/monitor/poller/probe/link_sampler.h"

#include <algorithm>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

/// A simulated cluster whose members the poller knows.
struct SampledCluster : test::PolledCluster {
    explicit SampledCluster(std::uint32_t size) : PolledCluster(test::convergedCluster(size)) {
        run(FetchMembers{addressOf(sim::HostId{1})});
    }
    /// Polls one node every five seconds, after a first round that polls all nodes.
    void startPolling() {
        command(PollCluster{.seeds = {addressOf(sim::HostId{1})},
                            .interval = 5s,
                            .coverage = PollCluster::Coverage::FullThenSampled});
    }
    std::size_t countTestedLinks() const {
        std::set<std::pair<std::string, std::string>> links;
        for (const LinkProbed& link : all<LinkProbed>()) {
            links.emplace(link.from, link.to);
        }
        return links.size();
    }
    std::ptrdiff_t countFailures() const {
        return std::ranges::count_if(all<LinkProbed>(), &LinkProbed::isLinkFailure);
    }
};

TEST(LinkSampler, CoversSmallClusterQuicklyAndThenSlowsDown) {
    SampledCluster polled(6);
    polled.startPolling();
    polled.command(SampleLinks{});
    polled.cluster.runFor(3s);
    EXPECT_EQ(polled.countTestedLinks(), 30u);
    polled.cluster.runFor(30s);
    polled.eventLog.clear();
    polled.cluster.runFor(100s);
    EXPECT_EQ(polled.countTestedLinks(), 30u);
    EXPECT_NEAR(static_cast<double>(polled.all<LinkProbed>().size()), 100, 15);
    polled.command(StopPolling{});
    polled.eventLog.clear();
    polled.cluster.runFor(10s);
    EXPECT_EQ(polled.all<LinkProbed>().size(), 0u);
}

TEST(LinkSampler, FirstPassPollsTheNodesWhoseListsAreOld) {
    SampledCluster polled(6);
    polled.run(PollCluster{{polled.addressOf(1)}});
    polled.cluster.runFor(10s);
    polled.eventLog.clear();
    polled.command(SampleLinks{});
    polled.cluster.runFor(60s);
    EXPECT_EQ(polled.all<FetchSucceeded>().size(), 6u);
    EXPECT_EQ(polled.all<LinkProbed>().size(), 30u);
    EXPECT_EQ(polled.countTestedLinks(), 30u);
}

TEST(LinkSampler, RoutineProbesDirectlyFollowThePollsAndAddNone) {
    for (const std::uint32_t size : {3u, 20u, 100u}) {
        SCOPED_TRACE(size);
        SampledCluster polled(size);
        polled.startPolling();
        polled.command(SampleLinks{});
        polled.cluster.runFor(30s);
        polled.eventLog.clear();
        polled.cluster.runFor(200s);
        std::map<std::string, base::Instant> polledAt;
        for (const auto& [when, event] : polled.eventLog) {
            const auto* link = std::get_if<LinkProbed>(&event);
            if (const auto* fetched = std::get_if<FetchSucceeded>(&event)) {
                polledAt[fetched->view->observer] = when;
            } else if (link != nullptr && !polledAt.empty()) {
                EXPECT_LT(when - polledAt[link->from], 200ms);
            }
        }
        EXPECT_LE(polled.all<FetchSucceeded>().size(), 45u);
        EXPECT_GE(polled.all<LinkProbed>().size(), size == 3 ? 70u : 200u);
        EXPECT_LE(polled.all<LinkProbed>().size(), 310u);
    }
}

TEST(LinkSampler, ScanCoversRowAndColumnOnce) {
    SampledCluster polled(6);
    polled.command(ScanLinks{sim::defaultHostName(2)});
    polled.command(ScanLinks{sim::defaultHostName(2)});
    polled.cluster.runFor(10s);
    EXPECT_EQ(polled.all<LinkProbed>().size(), 10u);
    EXPECT_EQ(polled.countTestedLinks(), 10u);
}

TEST(LinkSampler, FailureScansBothNodesAndIsRetested) {
    SampledCluster polled(6);
    ASSERT_TRUE(polled.cluster.apply(sim::Cut{2, 4}));
    polled.command(ScanLinks{sim::defaultHostName(2)});
    polled.cluster.runFor(20s);
    EXPECT_EQ(polled.countTestedLinks(), 18u);
    EXPECT_GE(polled.countFailures(), 8);
}

TEST(LinkSampler, NackForDeadNodeIsInconclusive) {
    SampledCluster polled(4);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{3}));
    polled.startPolling();
    polled.command(SampleLinks{});
    polled.cluster.runFor(20s);
    EXPECT_EQ(polled.countTestedLinks(), 9u);
    EXPECT_EQ(polled.countFailures(), 0);
}

TEST(LinkSampler, PollsOneNodeInsteadOfUsingAnOldList) {
    SampledCluster polled(6);
    polled.cluster.sendCommand(3, swim::Leave{});
    polled.cluster.runFor(PairingPolicy::kMaxListAge);
    polled.command(ScanLinks{sim::defaultHostName(2)});
    polled.cluster.runFor(10s);
    EXPECT_EQ(polled.countTestedLinks(), 8u);
    EXPECT_EQ(polled.all<FetchSucceeded>().size(), 2u);
}

TEST(LinkSampler, StopsPairingANodeAfterItsLeaveMessage) {
    SampledCluster polled(6);
    polled.startPolling();
    polled.command(SampleGossip{});
    polled.command(SampleLinks{});
    polled.cluster.sendCommand(3, swim::Leave{});
    polled.cluster.runFor(7s);
    const std::size_t before = polled.all<LinkProbed>().size();
    polled.cluster.runFor(20s);
    const auto links = polled.all<LinkProbed>();
    ASSERT_GT(links.size(), before + 10);
    for (std::size_t i = before; i < links.size(); ++i) {
        EXPECT_NE(links[i].from, sim::defaultHostName(3));
        EXPECT_NE(links[i].to, sim::defaultHostName(3));
    }
}

TEST(LinkSampler, NeverPairsNodesOfSeparateClusters) {
    SampledCluster polled(4);
    for (const sim::HostId left : {1u, 2u}) {
        for (const sim::HostId right : {3u, 4u}) {
            ASSERT_TRUE(polled.cluster.apply(sim::Cut{left, right}));
        }
    }
    polled.cluster.runFor(120s);
    polled.run(PollCluster{{polled.addressOf(1), polled.addressOf(3)}});
    polled.command(SampleLinks{});
    polled.cluster.runFor(20s);
    EXPECT_EQ(polled.countTestedLinks(), 4u);
    EXPECT_EQ(polled.countFailures(), 0);
}

}  // namespace
}  // namespace swimscope::poller
