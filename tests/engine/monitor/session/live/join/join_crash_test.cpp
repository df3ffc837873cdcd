// Checks the fallback to Observe mode after a join has crashed nodes of an unknown program.

#include <set>
#include <string>
#include <utility>

#include "engine/monitor/poller/options.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// A laptop whose cluster has nodes that crash as soon as they list the local node.
struct CrashingCluster : Laptop {
    using Laptop::Laptop;

    bool listsLaptop(sim::HostId id) const {
        const swim::Node* node = cluster.node(id);
        const swim::Slot row = node ? node->table().find("laptop") : swim::MemberTable::kNone;
        return row != swim::MemberTable::kNone && node->table().state(row) == swim::State::Alive;
    }
    std::string readLaptopMeta(sim::HostId id) const {
        const swim::MemberTable& table = cluster.node(id)->table();
        return std::string(base::asText(table.identity(table.find("laptop")).meta()));
    }
    /// Runs the simulation. A supervisor restarts each crashed node after `restartDelay`.
    void run(base::Duration duration, base::Duration restartDelay = 1h) {
        for (const base::Instant end = cluster.now() + duration; cluster.now() < end;) {
            for (const sim::HostId id : strictHosts) {
                if (listsLaptop(id) && readLaptopMeta(id).find(poison) != std::string::npos) {
                    ++crashes;
                    kill(id);
                    cluster.scheduleAt(cluster.now() + restartDelay,
                                       [this, id] { (void)cluster.apply(sim::Restart{id}); });
                }
            }
            cluster.runFor(10ms);
        }
    }
    void kill(sim::HostId id) { ASSERT_TRUE(cluster.apply(sim::Kill{id})); }
    bool hasFallenBack() const {
        return state().kind == StateKind::Observing && !host.hasLocalNode() &&
               hasReported("The local node probably crashed");
    }

    std::set<sim::HostId> strictHosts;
    /// The strict hosts crash only if the metadata contains this text.
    std::string poison;
    int crashes = 0;
};

sim::ClusterOptions clusterOfSize(std::size_t nodes) {
    sim::ClusterOptions options = smallCluster();
    options.nodes = nodes;
    return options;
}

TEST(JoinCrash, FallsBackIfTheContactedPeerOrSeveralPeersCrash) {
    using Hosts = std::set<sim::HostId>;
    for (const Hosts& strict : {Hosts{1}, Hosts{1, 2, 3, 4}, Hosts{2, 4}}) {
        SCOPED_TRACE(testing::PrintToString(strict));
        CrashingCluster laptop;
        laptop.strictHosts = strict;
        laptop.start();
        laptop.run(20s);
        EXPECT_TRUE(laptop.hasFallenBack()) << laptop.transcript();
        EXPECT_TRUE(laptop.hasReported("crashed " + sim::defaultHostName(*strict.begin())));
        EXPECT_EQ(laptop.countListing(swim::State::Alive), 0u);
        EXPECT_EQ(laptop.countListing(swim::State::Dead), 0u) << "the local node has not left";
    }
}

/// Runs a first join in which each node suffers `fault` as soon as it lists the local node, before
/// it can gossip. Returns the number of affected nodes.
std::size_t countVictims(CrashingCluster& laptop, const std::function<void(sim::HostId)>& fault) {
    std::set<sim::HostId> victims;
    for (const base::Instant end = laptop.cluster.now() + 2min; laptop.cluster.now() < end;) {
        for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
            if (!victims.contains(id) && laptop.listsLaptop(id)) {
                victims.insert(id);
                fault(id);
            }
        }
        laptop.cluster.runFor(2ms);
    }
    return victims.size();
}

TEST(JoinTrial, LimitsACrashOrHangToTheFirstMember) {
    for (const std::string fault : {"crash", "restart", "hang"}) {
        for (const std::string way : {"start", "merge", "join command", "second session"}) {
            SCOPED_TRACE(fault + ", " + way);
            CrashingCluster laptop(clusterOfSize(5));
            laptop.settings.seeds.push_back(laptop.cluster.addressOf(4).toString());
            laptop.settings.allowMerge = way == "merge";
            if (way == "join command") {
                const auto seeds = std::exchange(laptop.settings.seeds, {});
                laptop.start();
                laptop.host.submit(JoinCommand{seeds});
            } else if (way == "second session") {
                laptop.join();
                laptop.logOut();
                laptop.cluster.runFor(3s);
                laptop.host.crashAndStart(1s, laptop.settings);
            } else {
                laptop.start();
            }
            const std::size_t victims = countVictims(laptop, [&](sim::HostId id) {
                const sim::Fault faults[] = {sim::Kill{id}, sim::Restart{id}, sim::Pause{id}};
                const int index = fault == "crash" ? 0 : fault == "restart" ? 1 : 2;
                ASSERT_TRUE(laptop.cluster.apply(faults[index]));
            });
            EXPECT_EQ(victims, 1u) << laptop.transcript();
            EXPECT_NE(laptop.state().kind, StateKind::Joined) << laptop.transcript();
        }
    }
}

TEST(JoinTrial, EndsWithAnAnnouncementToOtherMembers) {
    // These nodes never gossip, so only the local node can announce itself.
    sim::ClusterOptions options = smallCluster();
    options.node.gossipInterval = {};
    options.node.probeInterval = 1h;
    options.node.pushPullInterval = 1h;
    Laptop laptop(options);
    laptop.start();
    ASSERT_TRUE(laptop.await([&] { return laptop.countListing(swim::State::Alive) == 1; }));
    laptop.cluster.runFor(kTrialTime - 100ms);
    EXPECT_EQ(laptop.countListing(swim::State::Alive), 1u);
    EXPECT_EQ(laptop.state().kind, StateKind::Joining);
    laptop.cluster.runFor(3s);
    EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
    EXPECT_GT(laptop.countListing(swim::State::Alive), 1u);
}

TEST(JoinCrash, NamesEveryNodeThatTheGossipOfTheFirstHasCrashed) {
    CrashingCluster laptop(clusterOfSize(3));
    laptop.start();
    ASSERT_TRUE(laptop.await([&] { return laptop.countListing(swim::State::Alive) == 3; }));
    for (const sim::HostId id : {1u, 2u, 3u}) {
        laptop.kill(id);
    }
    laptop.run(20s);
    EXPECT_TRUE(laptop.hasReported("crashed n-0001, n-0002 and n-0003")) << laptop.transcript();
}

TEST(JoinCrash, DoesNotCrashTheRestartedProgramAgain) {
    for (const base::Duration restartDelay : {300ms, 700ms, 2000ms, 8000ms, 60000ms}) {
        for (const std::string way : {"start", "mode join", "join command"}) {
            SCOPED_TRACE(way + ", " + std::to_string(restartDelay / 1ms));
            CrashingCluster laptop(clusterOfSize(1));
            laptop.strictHosts = {1};
            if (way == "mode join") {
                laptop.settings.mode = AccessMode::Observe;
                laptop.start();
                laptop.run(30s);
                laptop.host.submit(SetModeCommand{AccessMode::Join});
            } else if (way == "join command") {
                const auto seeds = std::exchange(laptop.settings.seeds, {});
                laptop.start();
                laptop.host.submit(JoinCommand{seeds});
            } else {
                laptop.start();
            }
            laptop.run(2min, restartDelay);
            // A restart within the minimum time between two polls can hide the first crash.
            EXPECT_LE(laptop.crashes, restartDelay < poller::PollerOptions().minInterval ? 2 : 1);
            EXPECT_TRUE(laptop.hasFallenBack()) << laptop.transcript();
        }
    }
}

TEST(JoinCrash, DetectsACrashSecondsAfterTheJoinAndAfterARejoin) {
    CrashingCluster late(clusterOfSize(1));
    late.join();
    late.run(4s);
    late.kill(1);
    late.run(15s);
    EXPECT_TRUE(late.hasFallenBack()) << late.transcript();

    CrashingCluster upgraded(clusterOfSize(1));
    upgraded.join();
    upgraded.run(1min);
    upgraded.kill(1);
    upgraded.strictHosts = {1};
    ASSERT_TRUE(upgraded.cluster.apply(sim::Restart{1}));
    upgraded.run(2min, /*restartDelay=*/5s);
    EXPECT_EQ(upgraded.crashes, 2) << "the cluster had survived this plan";
    EXPECT_TRUE(upgraded.hasFallenBack()) << upgraded.transcript();
}

TEST(JoinCrash, FallsBackAfterAnEditAndAsksAgain) {
    for (const sim::HostId nodes : {1u, 3u, 11u}) {
        for (const base::Duration restartDelay : {1700ms, 23000ms}) {
            SCOPED_TRACE(std::to_string(nodes) + ", " + std::to_string(restartDelay / 1ms));
            CrashingCluster laptop(clusterOfSize(nodes));
            for (sim::HostId id = 1; id <= nodes; ++id) {
                laptop.strictHosts.insert(id);
            }
            laptop.poison = "weight=-1";
            laptop.join();
            laptop.run(47s);
            laptop.host.submit(SetTagsCommand{{{"weight", "-1"}}});
            laptop.run(1min, restartDelay);
            EXPECT_TRUE(laptop.hasFallenBack()) << laptop.transcript();

            laptop.crashes = 0;
            laptop.execute(SetModeCommand{AccessMode::Join});
            laptop.run(20s);
            EXPECT_TRUE(laptop.state().plan->openRisks().contains(Risk::Crash));
            EXPECT_TRUE(laptop.execute(SetTagsCommand{{{"weight", "1"}}}).ok);
            EXPECT_TRUE(base::asText(laptop.state().plan->meta).ends_with("weight=1"));
            EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
            laptop.run(20s);
            EXPECT_EQ(laptop.crashes, 0);
            EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
        }
    }
}

TEST(JoinCrash, AsksBeforeRestartingANodeWithoutSeeds) {
    CrashingCluster laptop(clusterOfSize(1));
    laptop.settings.seeds.clear();
    laptop.strictHosts = {1};
    laptop.poison = "weight=-1";
    laptop.start();
    laptop.cluster.sendCommand(1, swim::Join{{"10.9.0.1"}});
    laptop.run(47s);
    laptop.host.submit(SetTagsCommand{{{"weight", "-1"}}});
    laptop.run(30s);
    ASSERT_TRUE(laptop.hasFallenBack()) << laptop.transcript();
    laptop.execute(SetModeCommand{AccessMode::Join});
    EXPECT_TRUE(laptop.execute(SetTagsCommand{{{"weight", "1"}}}).ok);
    laptop.run(20s);
    EXPECT_FALSE(laptop.host.hasLocalNode());
    EXPECT_EQ(laptop.state().plan->openRisks(), std::set{Risk::Crash});
    EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    EXPECT_TRUE(laptop.host.hasLocalNode());
}

TEST(JoinCrash, DoesNotReportTheStoppedLocalNodeAsDown) {
    CrashingCluster laptop(clusterOfSize(3));
    laptop.settings.meta = base::toBytes("weight=1");
    laptop.strictHosts = {1, 2, 3};
    laptop.poison = "weight=-1";
    laptop.join();
    laptop.run(47s);
    laptop.host.submit(SetMetaCommand{base::toBytes("weight=-1"), /*confirmed=*/true});
    laptop.run(2min, /*restartDelay=*/9s);
    ASSERT_TRUE(laptop.hasFallenBack()) << laptop.transcript();
    EXPECT_TRUE(laptop.host.status().headline.isHealthy()) << laptop.transcript();
}

TEST(JoinCrash, ToleratesOneRestartAfterEachRejoinWithASurvivedPlan) {
    CrashingCluster laptop(clusterOfSize(1));
    laptop.join();
    for (int round = 0; round < 3; ++round) {
        laptop.run(1min);
        for (int restart = 0; restart < 2; ++restart) {
            laptop.kill(1);
            laptop.run(9s);
            ASSERT_TRUE(laptop.cluster.apply(sim::Restart{1}));
            ASSERT_TRUE(laptop.await([&] { return laptop.listsLaptop(1); })) << laptop.transcript();
            laptop.run(1300ms);
        }
    }
    EXPECT_FALSE(laptop.hasReported("probably crashed"));
}

TEST(JoinCrash, StopsCrashingAProgramThatEmbedsSerf) {
    sim::ClusterOptions options = serfCluster();
    options.nodes = 1;
    CrashingCluster laptop(options);
    laptop.strictHosts = {1};
    laptop.start();
    laptop.run(3min, /*restartDelay=*/5s);
    EXPECT_EQ(laptop.crashes, 2);
    EXPECT_TRUE(laptop.hasFallenBack()) << laptop.transcript();
}

TEST(JoinCrash, AsksBeforeTheNextJoinAlsoAfterARemoteReconnection) {
    CrashingCluster laptop(clusterOfSize(1));
    laptop.host.isRemote = true;
    laptop.strictHosts = {1};
    laptop.start();
    laptop.run(20s, /*restartDelay=*/5s);
    laptop.host.sessionState().applyTo(laptop.settings);
    laptop.host.crashAndStart(1s, laptop.settings);
    laptop.run(20s);
    EXPECT_EQ(laptop.state().kind, StateKind::Observing);
    laptop.execute(SetModeCommand{AccessMode::Join});
    laptop.run(20s);
    EXPECT_EQ(laptop.state().plan->openRisks(), std::set{Risk::UnknownProgram});
    EXPECT_EQ(laptop.crashes, 1);

    laptop.strictHosts.clear();
    EXPECT_TRUE(laptop.execute(AcceptJoinCommand{.meta = base::toBytes("{}")}).ok);
    laptop.run(30s);
    EXPECT_TRUE(laptop.listsLaptop(1)) << laptop.transcript();
}

TEST(JoinCrash, DoesNotBlameTheJoinForOtherFailures) {
    for (const std::string fault : {"other peer", "leaves", "outage", "earlier", "Serf"}) {
        SCOPED_TRACE(fault);
        CrashingCluster laptop(fault == "Serf" ? serfCluster() : smallCluster());
        if (fault == "earlier") {
            laptop.settings.mode = AccessMode::Observe;
            laptop.start();
            laptop.run(20s);
            laptop.kill(2);
            laptop.kill(3);
            laptop.run(6s);
            laptop.execute(SetModeCommand{AccessMode::Join});
        } else {
            laptop.join();
        }
        if (fault == "other peer") {
            laptop.kill(3);
        } else if (fault == "leaves") {
            ASSERT_TRUE(laptop.cluster.apply(sim::LeaveGracefully{1}));
            ASSERT_TRUE(laptop.cluster.apply(sim::LeaveGracefully{2}));
        } else if (fault == "outage") {
            laptop.host.setCutOff(true);
            laptop.run(20s);
            laptop.host.setCutOff(false);
        } else if (fault == "Serf") {
            laptop.kill(1);
            laptop.kill(2);
        }
        laptop.run(1min);
        EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
    }
}

TEST(JoinCrash, ToleratesTheChurnOfALargerCluster) {
    CrashingCluster laptop(clusterOfSize(20));
    laptop.join();
    for (const sim::HostId id : {5u, 9u, 14u}) {
        laptop.kill(id);
    }
    laptop.run(30s);
    EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
}

TEST(JoinCrash, RejoinsAClusterThatStopsLongAfterTheJoin) {
    for (const sim::HostId nodes : {1u, 3u}) {
        for (int seconds = 0; seconds < 10; ++seconds) {
            SCOPED_TRACE(std::to_string(nodes) + " nodes, " + std::to_string(seconds));
            CrashingCluster laptop(clusterOfSize(nodes));
            laptop.join();
            laptop.run(kJoinCrashWindow + std::chrono::seconds(seconds));
            for (sim::HostId id = 1; id <= nodes; ++id) {
                laptop.kill(id);
            }
            laptop.run(std::chrono::seconds(seconds));
            ASSERT_TRUE(laptop.cluster.apply(sim::Restart{1}));
            laptop.run(1min);
            EXPECT_TRUE(laptop.listsLaptop(1)) << laptop.transcript();
        }
    }
}

}  // namespace
}  // namespace swimscope::session
