#include "engine/monitor/poller/fetch/poll_activity.h"

#include <algorithm>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using test::convergedCluster;
using test::PolledCluster;
using namespace std::chrono_literals;

std::set<std::string> observers(const PolledCluster& polled) {
    std::set<std::string> names;
    for (const auto& response : polled.all<FetchSucceeded>()) {
        names.insert(response.view->observer);
    }
    return names;
}

std::size_t roundsDone(const PolledCluster& polled) {
    std::size_t done = 0;
    for (const auto& progress : polled.all<PollProgress>()) {
        done += progress.done ? 1 : 0;
    }
    return done;
}

TEST(PollActivity, DiscoversAllNodesFromOneSeed) {
    PolledCluster polled(convergedCluster(20));
    const auto result = polled.run(PollCluster{{polled.addressOf(7)}, {}});
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok) << result->text;
    EXPECT_EQ(observers(polled).size(), 20u);
    EXPECT_EQ(polled.all<FetchSucceeded>().size(), 20u);
    EXPECT_LE(polled.all<PollProgress>().size(), 20u);
    EXPECT_EQ(roundsDone(polled), 1u);
    const auto last = polled.all<PollProgress>().back();
    EXPECT_TRUE(last.done);
    EXPECT_EQ(last.known, 20u);
    EXPECT_EQ(last.answered, 20u);
    EXPECT_EQ(result->text.text().substr(0, 25), "20 of 20 nodes responded ");
}

TEST(PollActivity, ReadsLocalNodeWithoutTcp) {
    PolledCluster polled(convergedCluster(5));
    polled.run(PollCluster{{polled.addressOf(1)}, {}});
    const MemberViewRef localView = polled.view("n-0001");
    ASSERT_TRUE(localView);
    polled.eventLog.clear();
    polled.poller().setLocalNode(localView->address, [&](base::Instant) { return localView; });
    std::size_t dialed = 0;
    polled.spy.onAction = [&](const io::Action& action) {
        const auto* dial = std::get_if<io::OpenStream>(&action);
        dialed += dial != nullptr && dial->to == localView->address ? 1 : 0;
    };
    const auto result = polled.run(PollCluster{{polled.addressOf(1)}, {}});
    ASSERT_TRUE(result && result->ok);
    EXPECT_EQ(dialed, 0u);
    EXPECT_EQ(observers(polled).size(), 5u);
    EXPECT_EQ(polled.all<PollProgress>().back().answered, 5u);
    // Unlike a poll round, FetchMembers must connect even to the local node, so that it also tests
    // reachability.
    ASSERT_TRUE(polled.run(FetchMembers{polled.addressOf(1)}));
    EXPECT_GT(dialed, 0u);
}

TEST(PollActivity, SharesIdentitiesAcrossViews) {
    PolledCluster polled(convergedCluster(10));
    polled.run(PollCluster{{polled.addressOf(1)}, {}});
    std::set<const wire::Identity*> records;
    for (const auto& response : polled.all<FetchSucceeded>()) {
        for (const ViewRow& row : response.view->rows) {
            records.insert(row.identity.get());
        }
    }
    EXPECT_EQ(records.size(), 10u);
}

TEST(PollActivity, CountsUnreachableButNotDeadNodes) {
    PolledCluster polled(convergedCluster(6));
    polled.cluster.runFor(5s);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{3}));
    polled.cluster.runFor(100ms);
    // The peers still report the killed node as alive, so the round must poll it and count the
    // failure.
    const auto early = polled.run(PollCluster{{polled.addressOf(1)}, {}});
    ASSERT_TRUE(early);
    EXPECT_TRUE(early->ok);
    ASSERT_EQ(polled.all<FetchFailed>().size(), 1u);
    EXPECT_EQ(polled.all<FetchFailed>()[0].name, "n-0003");
    EXPECT_EQ(polled.all<PollProgress>().back().failed, 1u);
    EXPECT_NE(early->text.find("n-0003"), std::string::npos) << early->text;

    polled.cluster.runFor(20s);
    polled.eventLog.clear();
    polled.run(PollCluster{{polled.addressOf(1)}, {}});
    ASSERT_EQ(polled.all<FetchFailed>().size(), 1u);
    EXPECT_TRUE(polled.all<FetchFailed>()[0].presumedDown);
    EXPECT_EQ(polled.all<FetchFailed>()[0].error, FetchError::Refused);
    EXPECT_EQ(polled.all<PollProgress>().back().known, 5u);
    EXPECT_EQ(polled.all<PollProgress>().back().failed, 0u);
    EXPECT_EQ(observers(polled).size(), 5u);
    EXPECT_EQ(polled.view("n-0001")->find("n-0003")->state, wire::NodeState::Dead);
}

TEST(PollActivity, LimitsHostsOutsideSeedSubnets) {
    PollerOptions options;
    options.maxOutsideHosts = 10;
    // The 300 nodes have addresses 10.0.0.1 to 10.0.1.44, so more than 10 of them are outside the
    // seed's /24 subnet.
    PolledCluster polled(convergedCluster(300), options);
    const auto result = polled.run(PollCluster{{polled.addressOf(7)}, {}});
    ASSERT_TRUE(result);
    for (const auto& response : polled.all<FetchSucceeded>()) {
        EXPECT_EQ(response.view->address.ip.toString().substr(0, 7), "10.0.0.");
    }
    const PollProgress last = polled.all<PollProgress>().back();
    EXPECT_EQ(last.answered + last.skipped, 300u);
    EXPECT_GT(last.skipped, 40u);

    const auto unrestricted =
        polled.run(PollCluster{{polled.addressOf(7)}, {}, /*anySubnet=*/true});
    ASSERT_TRUE(unrestricted);
    EXPECT_EQ(polled.all<PollProgress>().back().answered, 300u);
}

TEST(PollActivity, RepeatsRoundsUntilStopped) {
    PolledCluster polled(convergedCluster(4));
    const auto id = polled.command(PollCluster{{polled.addressOf(1)}, 5s});
    polled.cluster.runFor(21s);
    EXPECT_GE(roundsDone(polled), 4u);
    EXPECT_FALSE(polled.result(id));
    // After the seed dies, polling continues with the nodes already known.
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{1}));
    polled.eventLog.clear();
    polled.cluster.runFor(11s);
    EXPECT_EQ(observers(polled).size(), 3u);

    polled.command(StopPolling{});
    const auto result = polled.result(id);
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok);
    EXPECT_NE(result->text.find("Polling stopped ("), std::string::npos) << result->text;
    polled.eventLog.clear();
    polled.cluster.runFor(60s);
    EXPECT_TRUE(polled.eventLog.empty());
}

TEST(PollActivity, NewPollReplacesActivePoll) {
    PolledCluster polled(convergedCluster(4));
    const auto first = polled.command(PollCluster{{polled.addressOf(1)}, 5s});
    const auto second = polled.command(PollCluster{{polled.addressOf(2)}, {}});
    ASSERT_TRUE(polled.result(first));
    EXPECT_FALSE(polled.result(first)->ok);
    const auto result = polled.await(second);
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok);
    EXPECT_EQ(polled.all<PollerResult>().size(), 2u);
}

TEST(PollActivity, ReportsReasonsWhenAllSeedsFail) {
    PolledCluster polled(convergedCluster(3));
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{1}));
    const auto result =
        polled.run(PollCluster{{polled.addressOf(1), "unknown-host", "10.0.0.2:nonsense"}, {}});
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_NE(result->text.find("No node responded"), std::string::npos) << result->text;
    EXPECT_NE(result->text.find("connection refused"), std::string::npos) << result->text;
    EXPECT_NE(result->text.find("unknown-host: DNS lookup failed: host not found"),
              std::string::npos)
        << result->text;
    EXPECT_EQ(roundsDone(polled), 1u);
    EXPECT_FALSE(polled.run(PollCluster{})->ok);
}

TEST(PollActivity, ResolvesHostNames) {
    PolledCluster polled(convergedCluster(3));
    EXPECT_TRUE(polled.run(PollCluster{{"n-0002"}, {}})->ok);
    EXPECT_EQ(observers(polled).size(), 3u);
    EXPECT_TRUE(polled.run(FetchMembers{"n-0003:7946"})->ok);
    const auto unknown = polled.run(FetchMembers{"n-0099"});
    ASSERT_TRUE(unknown);
    EXPECT_EQ(unknown->text, "n-0099: DNS lookup failed: host not found");
}

}  // namespace
}  // namespace swimscope::poller
