#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/engine/monitor/session/live/two_clusters.h"

namespace swimscope::session {
namespace {

using NoticeSeverity = events::SessionNotice::Severity;

/// A session that observes the cluster 'a' through n1. Both clusters have a node named db.
class ObservedClusters : public TwoClusters {
public:
    ObservedClusters(bool isSerf, std::uint64_t seed) : TwoClusters(isSerf, seed) {
        startRange(1, 3, 'a');
        start(4, 'a', "db");
        startRange(11, 12, 'b');
        start(13, 'b', "db");
        run(5s);
        laptop.settings.mode = AccessMode::Observe;
        laptop.settings.alwaysPing = true;
    }

    void observe() {
        laptop.start();
        run(30s);
    }
    void run(base::Duration duration) { laptop.cluster.runFor(duration); }
    /// Restarts the node of a host in the other cluster, as soon as its leave has spread.
    void moveAtOnce(int host) {
        ClusterAgent& agent = *find(host);
        agent.submit(swim::Leave{.pushPulls = 3});
        run(1s);
        agent.stop();
        start(host, agent.cluster == 'a' ? 'b' : 'a', agent.name);
    }
    void stopAll(char cluster) {
        for (ClusterAgent* agent : running(cluster)) {
            agent->stop();
        }
    }

    Texts listAlive() const {
        Texts names;
        for (const diagnosis::MemberStatus& member : laptop.host.status().members) {
            if (member.verdict() == diagnosis::Verdict::Alive) {
                names.emplace(member.name());
            }
        }
        return names;
    }
    /// Omits the flapping that the repeated announcements of the agents look like.
    Texts listFindings() const {
        Texts titles;
        for (const diagnosis::Finding& finding : laptop.host.status().findings) {
            if (finding.cause != diagnosis::CauseCode::Flapping) {
                titles.insert(finding.text.english());
            }
        }
        return titles;
    }
    bool hasFinding(diagnosis::CauseCode cause) const {
        return std::ranges::contains(laptop.host.status().findings, cause,
                                     &diagnosis::Finding::cause);
    }
    /// Returns the severity of each notice about another cluster.
    std::vector<NoticeSeverity> listNotices() const {
        std::vector<NoticeSeverity> severities;
        for (const auto& notice : laptop.all<events::SessionNotice>()) {
            if (std::string(notice.text).contains("another cluster")) {
                severities.push_back(notice.severity);
            }
        }
        return severities;
    }
    swim::CommandResult send(const std::string& node) {
        return laptop.execute(SendCommand{node, base::toBytes("flush")});
    }
};

class OneCluster : public testing::Test, public ObservedClusters {
protected:
    OneCluster() : ObservedClusters(/*isSerf=*/false, /*seed=*/1) {}
};

TEST_F(OneCluster, GracefulMoveIsNoFault) {
    observe();
    moveAtOnce(3);
    run(3min);
    EXPECT_EQ(listAlive(), (Texts{"db", "n1", "n2"}));
    EXPECT_EQ(listFindings(), Texts());
    EXPECT_EQ(listNotices(), std::vector{NoticeSeverity::Info});
    EXPECT_TRUE(laptop.hasReported("10.8.0.3:7003, the last address of n3, now belongs to"));
    EXPECT_TRUE(send("db").ok);
}

TEST_F(OneCluster, TcpAckOfAMovedNodeDoesNotCount) {
    laptop.settings.alwaysPing = false;
    observe();
    moveAtOnce(3);
    run(3min);
    EXPECT_EQ(listAlive(), (Texts{"db", "n1", "n2"}));
    EXPECT_EQ(listFindings(), Texts());
}

TEST_F(OneCluster, NodesThatMoveTogetherDoNotVouchForEachOther) {
    observe();
    find(2)->leave();
    find(3)->leave();
    run(15s);
    start(2, 'b');
    start(3, 'b');
    run(2min);
    EXPECT_EQ(listAlive(), (Texts{"db", "n1"}));
    EXPECT_EQ(listFindings(), Texts());
}

TEST_F(OneCluster, OnlySeedCanMoveAway) {
    observe();
    moveAtOnce(1);
    run(3min);
    EXPECT_EQ(listAlive(), (Texts{"db", "n2", "n3"}));
    EXPECT_EQ(listFindings(), Texts());
    EXPECT_EQ(listNotices(), std::vector{NoticeSeverity::Info});
}

TEST_F(OneCluster, MovedNodeCanReturn) {
    observe();
    moveAtOnce(3);
    run(2min);
    moveAtOnce(3);
    run(1min);
    EXPECT_EQ(listAlive(), (Texts{"db", "n1", "n2", "n3"}));
    EXPECT_EQ(listFindings(), Texts());
    EXPECT_TRUE(send("n3").ok);
}

TEST_F(OneCluster, ReusedAddressIsAWarningAndItsClusterGetsNothing) {
    observe();
    find(4)->stop();
    run(75s);
    start(4, 'b', "web");
    run(45s);
    EXPECT_EQ(listAlive(), (Texts{"n1", "n2", "n3"}));
    EXPECT_EQ(listFindings(), Texts{"Node down: db (address reused)"});
    EXPECT_EQ(listNotices(), std::vector{NoticeSeverity::Warning});

    std::set<base::Endpoint> contacted;
    laptop.host.onAction = [&contacted](const io::Action& action) {
        if (const auto* packet = std::get_if<io::SendDatagram>(&action)) {
            contacted.insert(packet->to);
        } else if (const auto* stream = std::get_if<io::OpenStream>(&action);
                   stream != nullptr && stream->to != ClusterAgent::addressOf(4)) {
            contacted.insert(stream->to);
        }
    };
    EXPECT_FALSE(send("db").ok);
    EXPECT_FALSE(send("web").ok);
    run(1min);
    laptop.host.onAction = {};
    EXPECT_EQ(contacted, (std::set{ClusterAgent::addressOf(1), ClusterAgent::addressOf(2),
                                   ClusterAgent::addressOf(3)}));
}

TEST_F(OneCluster, ForeignAddressStaysForeignWhenTheClusterStops) {
    observe();
    moveAtOnce(3);
    run(1min);
    stopAll('a');
    run(3min);
    EXPECT_EQ(laptop.host.status().find("n11"), nullptr);
    EXPECT_TRUE(laptop.host.status().connectionLostSince);
}

TEST_F(OneCluster, FollowsAListIfNoFormerPeerAnswersAndAsksBeforeASend) {
    observe();
    EXPECT_FALSE(laptop.execute(ApproveCommand{}).ok);
    stopAll('a');
    run(1min);
    start(2, 'b', "web");
    run(3min);
    EXPECT_EQ(listAlive(), (Texts{"db", "n11", "n12", "web"}));
    EXPECT_EQ(listNotices(), std::vector{NoticeSeverity::Warning});

    const swim::CommandResult refused = send("web");
    EXPECT_FALSE(refused.ok);
    EXPECT_EQ(refused.cause.code, base::ErrorCode::Rejected);
    EXPECT_EQ(refused.text.text(),
              "Cannot send to web: approval is required, because the node at 10.8.0.2:7002 lists "
              "none of its former peers and may belong to another cluster");
    EXPECT_TRUE(laptop.execute(ApproveCommand{}).ok);
    EXPECT_TRUE(send("web").ok);
}

TEST_F(OneCluster, GroupsThatHaveReapedEachOtherAreAPartition) {
    observe();
    for (const int left : {1, 2}) {
        for (const int right : {3, 4}) {
            for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
                ASSERT_TRUE(laptop.cluster.apply(sim::Block{
                    {find(left)->id(), find(right)->id()}, transport, /*enabled=*/true}));
            }
        }
    }
    run(10min);
    ASSERT_FALSE(find(3)->node->find("n1"));
    start(5, 'c').join(ClusterAgent::addressOf(3));
    run(3min);
    EXPECT_EQ(listFindings(), Texts{"Network partition: 2 groups (3 + 2 nodes)"});
    EXPECT_EQ(listNotices(), std::vector<NoticeSeverity>());
}

TEST_F(OneCluster, NodeThatListsOnlyItselfIsIsolated) {
    observe();
    find(3)->stop();
    run(2min);
    start(3, 'c');
    run(2min);
    EXPECT_TRUE(hasFinding(diagnosis::CauseCode::Isolated))
        << testing::PrintToString(listFindings());
    EXPECT_EQ(listNotices(), std::vector<NoticeSeverity>());
}

TEST_F(OneCluster, EnteredAddressesAreCompared) {
    laptop.settings.seeds.push_back(ClusterAgent::addressOf(3).toString());
    observe();
    moveAtOnce(3);
    run(3min);
    EXPECT_TRUE(hasFinding(diagnosis::CauseCode::Partition))
        << testing::PrintToString(listFindings());
    EXPECT_EQ(send("n11").cause.code, base::ErrorCode::Rejected);
}

TEST_F(OneCluster, SingleNodeGrowsAndReplacesItsPeerWithoutANotice) {
    start(21, 'c');
    laptop.settings.seeds = {ClusterAgent::addressOf(21).toString()};
    observe();
    start(22, 'c');
    run(30s);
    find(22)->leave();
    run(2100ms);
    start(23, 'c');
    run(30s);
    EXPECT_EQ(listAlive(), (Texts{"n21", "n23"}));
    EXPECT_EQ(listNotices(), std::vector<NoticeSeverity>());
    EXPECT_TRUE(send("n23").ok);
}

class ImmediateMove : public testing::TestWithParam<std::uint64_t>, public ObservedClusters {
protected:
    ImmediateMove() : ObservedClusters(/*isSerf=*/GetParam() % 2 == 0, GetParam()) {}
};

TEST_P(ImmediateMove, ProbesDoNotMergeTheClusters) {
    base::Random random(GetParam());
    laptop.settings.pollInterval = std::chrono::seconds(GetParam() % 4 < 2 ? 5 : 25);
    observe();
    // The announcements would look like a lasting fault, whose probes do not wait for a poll.
    laptop.host.apply(diagnosis::RuleDisabled{diagnosis::CauseCode::Flapping});
    repeat(300ms, [this] { pickRunning()->submit(swim::UpdateNode{}); });
    for (int move = 0; move < 8; ++move) {
        run(1min + std::chrono::milliseconds(random.nextBelow(30'000)));
        moveAtOnce(3);
        run(40s);
        ASSERT_TRUE(areApart()) << "move " << move;
        ASSERT_EQ(laptop.host.status().find("n11"), nullptr) << "move " << move;
    }
    EXPECT_GT(laptop.all<poller::LinkProbed>().size(), 100u);
}

INSTANTIATE_TEST_SUITE_P(Seeds, ImmediateMove, separationSeeds(12));

}  // namespace
}  // namespace swimscope::session
