#include "engine/monitor/poller/probe/connectivity_activity.h"

#include <algorithm>
#include <map>

#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;
using test::convergedCluster;
using test::PolledCluster;
using Verdict = LinkProbed::Verdict;

std::string hostName(std::uint32_t id) {
    return sim::defaultHostName(sim::HostId{id});
}

PollerOptions reachableOptions() {
    PollerOptions options;
    options.self = test::kPollerAddress;
    return options;
}

/// Fetches one member list so that the poller knows all nodes.
void discoverMembers(PolledCluster& polled) {
    polled.run(FetchMembers{polled.addressOf(sim::HostId{1})});
}

std::map<std::pair<std::string, std::string>, LinkProbed> matrix(const PolledCluster& polled) {
    std::map<std::pair<std::string, std::string>, LinkProbed> cells;
    for (const LinkProbed& link : polled.all<LinkProbed>()) {
        cells[{link.from, link.to}] = link;
    }
    return cells;
}

TEST(ConnectivityActivity, AllPairsAreReachableInHealthyCluster) {
    PolledCluster polled(convergedCluster(4), reachableOptions());
    discoverMembers(polled);
    const auto result = polled.run(MeasureConnectivity{});
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok);
    EXPECT_EQ(
        result->text,
        "Node pairs: 12 reachable, 0 unreachable, 0 unknown (no response from the source node)");
    const auto cells = matrix(polled);
    EXPECT_EQ(cells.size(), 12u);
    for (const auto& [pair, link] : cells) {
        EXPECT_EQ(link.verdict, Verdict::Reachable) << pair.first << " to " << pair.second;
        EXPECT_TRUE(link.rtt);
    }
}

TEST(ConnectivityActivity, FailsIfNoMemberAcks) {
    PolledCluster polled(convergedCluster(3), reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Block{{polled.id(), sim::kNoHost}}));
    const auto result = polled.run(MeasureConnectivity{});
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_NE(result->text.find("Cannot measure connectivity: no node responds to pings"),
              std::string::npos)
        << result->text;
    EXPECT_TRUE(matrix(polled).empty());
}

TEST(ConnectivityActivity, ProbesOnlySelectedNodes) {
    PolledCluster polled(convergedCluster(5), reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.run(MeasureConnectivity{{hostName(2), hostName(4)}}));
    const auto cells = matrix(polled);
    EXPECT_EQ(cells.size(), 2u);
    EXPECT_TRUE(cells.contains({hostName(2), hostName(4)}));
    EXPECT_TRUE(cells.contains({hostName(4), hostName(2)}));
}

TEST(ConnectivityActivity, NeverPairsNodesOfSeparateClusters) {
    PolledCluster polled(convergedCluster(4), reachableOptions());
    for (const sim::HostId left : {1u, 2u}) {
        for (const sim::HostId right : {3u, 4u}) {
            ASSERT_TRUE(polled.cluster.apply(sim::Cut{left, right}));
        }
    }
    polled.cluster.runFor(120s);
    polled.run(PollCluster{{polled.addressOf(1), polled.addressOf(3)}});
    const auto result = polled.run(MeasureConnectivity{});
    ASSERT_TRUE(result);
    EXPECT_EQ(result->text,
              "Node pairs: 4 reachable, 0 unreachable, 0 unknown (no response from the source "
              "node), 8 skipped (no member list has both nodes alive)");
}

TEST(ConnectivityActivity, EstimatesRttBetweenPeers) {
    sim::ClusterOptions cluster = convergedCluster(3);
    PolledCluster polled(cluster);
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(
        sim::SetLatency{{sim::HostId{1}, sim::HostId{2}}, sim::Latency::constant(25ms)}));
    ASSERT_TRUE(polled.run(MeasureConnectivity{}));
    const auto cells = matrix(polled);
    const auto slow = cells.at({hostName(1), hostName(2)}).rtt;
    const auto fast = cells.at({hostName(1), hostName(3)}).rtt;
    ASSERT_TRUE(slow && fast);
    EXPECT_GE(*slow, 49ms);
    EXPECT_LE(*slow, 51ms);
    EXPECT_LT(*fast, 25ms);
}

TEST(ConnectivityActivity, KilledNodeFailsAsTargetAndHelper) {
    PolledCluster polled(convergedCluster(4), reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{sim::HostId{3}}));
    ASSERT_TRUE(polled.run(MeasureConnectivity{}, 120s));
    for (const auto& [pair, link] : matrix(polled)) {
        if (pair.first == hostName(3)) {
            EXPECT_EQ(link.verdict, Verdict::HelperUnresponsive);
        } else if (pair.second == hostName(3)) {
            EXPECT_EQ(link.verdict, Verdict::Unreachable);
            ASSERT_TRUE(link.probeTimeout);
            EXPECT_GE(*link.probeTimeout, 495ms) << "LAN preset";
            EXPECT_LE(*link.probeTimeout, 505ms);
        } else {
            EXPECT_EQ(link.verdict, Verdict::Reachable);
        }
        EXPECT_FALSE(link.oneWayDelivered) << "the direction is unknown for a dead node";
    }
}

TEST(ConnectivityActivity, IdentifiesDirectionOfOneWayFailure) {
    PolledCluster polled(convergedCluster(4), reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Cut{sim::HostId{2}, sim::HostId{4}, true}));
    const base::Instant cutAt = polled.cluster.now();
    ASSERT_TRUE(polled.run(MeasureConnectivity{}));
    EXPECT_LE(polled.cluster.now() - cutAt, 30s);
    const auto cells = matrix(polled);
    const LinkProbed cut = cells.at({hostName(2), hostName(4)});
    const LinkProbed back = cells.at({hostName(4), hostName(2)});
    EXPECT_EQ(cut.verdict, Verdict::Unreachable);
    EXPECT_EQ(back.verdict, Verdict::Unreachable) << "the ack crosses the cut link too";
    EXPECT_EQ(cut.oneWayDelivered, std::optional(false));
    EXPECT_EQ(back.oneWayDelivered, std::optional(true));
    EXPECT_EQ(cells.at({hostName(1), hostName(4)}).verdict, Verdict::Reachable);
}

TEST(ConnectivityActivity, TwoWayFailureDeliversInNeitherDirection) {
    PolledCluster polled(convergedCluster(3), reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Cut{sim::HostId{1}, sim::HostId{2}, false}));
    ASSERT_TRUE(polled.run(MeasureConnectivity{}));
    const auto cells = matrix(polled);
    EXPECT_EQ(cells.at({hostName(1), hostName(2)}).oneWayDelivered, std::optional(false));
    EXPECT_EQ(cells.at({hostName(2), hostName(1)}).oneWayDelivered, std::optional(false));
}

TEST(ConnectivityActivity, DeadMemberDoesNotDelayOneWayTest) {
    PolledCluster polled(convergedCluster(12), reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{sim::HostId{7}}));
    ASSERT_TRUE(polled.cluster.apply(sim::Cut{sim::HostId{2}, sim::HostId{4}, true}));
    polled.command(MeasureConnectivity{});
    EXPECT_TRUE(polled.cluster.runUntil(
        [&] {
            const auto cells = matrix(polled);
            const auto cut = cells.find({hostName(2), hostName(4)});
            const auto back = cells.find({hostName(4), hostName(2)});
            return cut != cells.end() && cut->second.oneWayDelivered == std::optional(false) &&
                   back != cells.end() && back->second.oneWayDelivered == std::optional(true);
        },
        30s));
}

TEST(ConnectivityActivity, SkipsOneWayTestsWithoutLocalAddress) {
    PolledCluster polled(convergedCluster(3));
    discoverMembers(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Cut{sim::HostId{1}, sim::HostId{2}, true}));
    ASSERT_TRUE(polled.run(MeasureConnectivity{}));
    for (const auto& [pair, link] : matrix(polled)) {
        EXPECT_FALSE(link.oneWayDelivered);
    }
}

TEST(ConnectivityActivity, ToleratesPacketLoss) {
    sim::ClusterOptions lossy = convergedCluster(5);
    lossy.link.loss = 0.02;
    PolledCluster polled(lossy, reachableOptions());
    discoverMembers(polled);
    ASSERT_TRUE(polled.run(MeasureConnectivity{}, 120s));
    for (const auto& [pair, link] : matrix(polled)) {
        EXPECT_EQ(link.verdict, Verdict::Reachable) << pair.first << " to " << pair.second;
    }
}

TEST(ConnectivityActivity, RespectsPerHelperRateLimit) {
    PolledCluster polled(convergedCluster(6), reachableOptions());
    std::map<base::Endpoint, std::vector<base::Instant>> requests;
    polled.spy.onAction = [&](const io::Action& action) {
        const auto* sent = std::get_if<io::SendDatagram>(&action);
        if (sent != nullptr && sent->bytes.front() == 0x01) {
            requests[sent->to].push_back(polled.cluster.now());
        }
    };
    discoverMembers(polled);
    ASSERT_TRUE(polled.run(MeasureConnectivity{}));
    EXPECT_EQ(requests.size(), 6u);
    for (const auto& [helper, times] : requests) {
        EXPECT_EQ(times.size(), 5u);
        for (std::size_t i = 1; i < times.size(); ++i) {
            EXPECT_GE(times[i] - times[i - 1], 1s);
        }
    }
}

TEST(ConnectivityActivity, RequiresTwoLiveMembers) {
    PolledCluster polled(convergedCluster(3));
    const auto result = polled.run(MeasureConnectivity{});
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
}

}  // namespace
}  // namespace swimscope::poller
