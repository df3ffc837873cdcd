// Clusters that stay apart without Swimscope stay apart with it.

#include <iostream>

#include <gtest/gtest.h>

#include "tests/engine/monitor/session/live/two_clusters.h"

namespace swimscope::session {
namespace {

/// The cluster 'a' on the hosts 1 to 3 with the laptop, and 'b' on the hosts 4 and 5. The parameter
/// is true for Serf.
class ClusterSeparation : public testing::TestWithParam<bool> {
protected:
    void SetUp() override {
        world.startRange(1, 3, 'a');
        world.startRange(4, 5, 'b');
        laptop.start();
        ASSERT_TRUE(world.awaitLaptopInA());
    }
    void TearDown() override {
        laptop.cluster.runFor(1min);
        EXPECT_TRUE(world.areApart());
        EXPECT_FALSE(world.hasBListedLaptop()) << laptop.transcript();
        for (const ClusterAgent& agent : world.agents) {
            EXPECT_LE(agent.maxEntriesFromLaptop, 1u) << agent.name;
        }
    }

    /// Moves the seed to 'b' with its name and address. The move is complete after 100 s.
    void scheduleMoveOfSeed() {
        world.find(1)->leave();
        laptop.cluster.scheduleAt(laptop.cluster.now() + 90s, [this] { world.start(1, 'b'); });
    }

    TwoClusters world{GetParam()};
    Laptop& laptop = world.laptop;
};

TEST_P(ClusterSeparation, LeavesOnlyItsClusterAfterANodeHasMoved) {
    scheduleMoveOfSeed();
    laptop.cluster.runFor(3min);
    EXPECT_EQ(laptop.logOut(), "Left the cluster.");
    EXPECT_EQ(world.find(2)->node->find("laptop")->state, swim::State::Left);
}

TEST_P(ClusterSeparation, ReturnsAfterANodeHasMovedDuringASuspend) {
    laptop.cluster.scheduleAt(laptop.cluster.now() + 1s, [this] { scheduleMoveOfSeed(); });
    laptop.host.suspend(2min, laptopIp(0));
    EXPECT_TRUE(world.awaitLaptopInA());
}

TEST_P(ClusterSeparation, ReturnsAfterANodeHasMovedDuringAnOutage) {
    laptop.host.setCutOff(true);
    scheduleMoveOfSeed();
    laptop.cluster.runFor(2min);
    laptop.host.setCutOff(false);
    EXPECT_TRUE(world.awaitLaptopInA());
}

TEST_P(ClusterSeparation, ReturnsAfterANodeHasMovedInObserveMode) {
    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Observe}).ok);
    scheduleMoveOfSeed();
    laptop.cluster.runFor(3min);
    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Join}).ok);
    EXPECT_TRUE(world.awaitLaptopInA());
}

TEST_P(ClusterSeparation, QuitsRightAfterASuspendWithoutItsOldMemberList) {
    scheduleMoveOfSeed();
    laptop.host.suspend(2min, laptopIp(0));
    const std::size_t connections = laptop.host.nodeConnections;
    EXPECT_NE(laptop.logOut(), "Left the cluster.") << laptop.transcript();
    EXPECT_EQ(laptop.host.nodeConnections, connections);
}

TEST_P(ClusterSeparation, ReturnsAfterAFullRestart) {
    for (const base::Duration downtime : {1s, 20s, 300s}) {
        for (ClusterAgent* agent : world.running('a')) {
            agent->stop();
        }
        laptop.cluster.runFor(downtime);
        world.startRange(1, 3, 'a');
        ASSERT_TRUE(world.awaitLaptopInA());
    }
}

TEST_P(ClusterSeparation, StaysDuringARollingReplacement) {
    for (int host = 1; host <= 3; ++host) {
        world.start(10 + host, 'a');
        laptop.cluster.runFor(1700ms);
        world.find(host)->leave();
        laptop.cluster.runFor(2300ms);
    }
    laptop.cluster.runFor(2min);
    EXPECT_TRUE(world.awaitLaptopInA());
}

TEST_P(ClusterSeparation, StaysDuringAFastScaleUp) {
    for (int host = 10; host < 47; ++host) {
        world.start(host, 'a');
        laptop.cluster.runFor(30ms);
    }
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(world.awaitLaptopInA());
    EXPECT_EQ(laptop.host.status().counts.alive, 41u);
}

TEST_P(ClusterSeparation, AdmitsANewNodeOnlyThroughTheCluster) {
    ClusterAgent& agent = world.agents.emplace_back(laptop.cluster, "new", 9, 'a', GetParam(), 9);
    agent.join({laptopIp(0), kDefaultPort});
    EXPECT_FALSE(laptop.await([&] { return world.find(2)->listsAsAlive("new"); }));
    agent.join(ClusterAgent::addressOf(1));
    EXPECT_TRUE(laptop.await([&] { return laptop.host.status().counts.alive == 5; }));
    EXPECT_TRUE(world.awaitLaptopInA());
}

TEST_P(ClusterSeparation, KeepsItsIncarnationWhenItDiscardsTheMemberList) {
    for (const char* rack : {"1", "2", "3"}) {
        ASSERT_TRUE(laptop.execute(SetTagsCommand{{{"rack", rack}}}).ok);
    }
    const std::uint32_t before = world.find(1)->node->find("laptop")->incarnation;
    laptop.host.suspend(5min, laptopIp(0));
    ASSERT_TRUE(world.awaitLaptopInA());
    EXPECT_GT(world.find(1)->node->find("laptop")->incarnation, before);
}

TEST_P(ClusterSeparation, ForgetsTheSeedOfARefusedJoin) {
    const auto joinVia = [this](int host) {
        laptop.execute(JoinCommand{{ClusterAgent::addressOf(host).toString()}});
    };
    for (const bool observesInBetween : {false, true}) {
        ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Observe}).ok);
        laptop.cluster.runFor(10s);
        joinVia(4);
        ASSERT_TRUE(laptop.awaitState(StateKind::Refused)) << laptop.transcript();
        if (observesInBetween) {
            ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Observe}).ok);
            laptop.cluster.runFor(10s);
        }
        joinVia(2);
        ASSERT_TRUE(world.awaitLaptopInA());
    }
}

INSTANTIATE_TEST_SUITE_P(PlainAndSerf, ClusterSeparation, testing::Bool());

/// A plan for the cluster 'a' that waits for consent while polling is paused.
class PendingConsent : public testing::Test {
protected:
    void SetUp() override {
        world.startRange(1, 3, 'a');
        world.startRange(4, 5, 'b');
        laptop.settings.acceptedRisks.clear();
        laptop.start();
        ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
        laptop.cluster.runFor(5s);
        ASSERT_TRUE(laptop.execute(SetPollingCommand{.paused = true}).ok);
    }

    TwoClusters world{/*isSerf=*/false};
    Laptop& laptop = world.laptop;
};

TEST_F(PendingConsent, JoinsAndLeavesDespiteThePause) {
    ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    EXPECT_TRUE(world.awaitLaptopInA());
    laptop.cluster.runFor(1min);
    EXPECT_EQ(laptop.logOut(), "Left the cluster.");
}

TEST_F(PendingConsent, DoesNotFollowASeedThatHasMoved) {
    world.find(1)->leave();
    laptop.cluster.runFor(90s);
    world.start(1, 'b');
    laptop.cluster.runFor(5s);
    ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    EXPECT_TRUE(world.awaitLaptopInA());
    EXPECT_FALSE(world.hasBListedLaptop());
}

TEST_F(PendingConsent, AsksAgainIfAnotherProgramHasTheAddresses) {
    for (int host = 1; host <= 3; ++host) {
        world.find(host)->stop();
    }
    world.start(1, 'b', "other");
    ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    laptop.cluster.runFor(2min);
    EXPECT_TRUE(laptop.state().plan->needsConsent()) << laptop.transcript();
    EXPECT_FALSE(world.hasBListedLaptop());
}

TEST_F(PendingConsent, DoesNotAnnounceANameThatHasBeenTaken) {
    world.start(6, 'a', "laptop");
    laptop.cluster.runFor(5s);
    ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(laptop.hasReported("is in use")) << laptop.transcript();
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
}

/// The laptop has joined the cluster 'a' on the hosts 1 to 3. The parameter is true for Serf, whose
/// join needs no other consent.
class ReplacedCluster : public testing::TestWithParam<bool> {
protected:
    void SetUp() override {
        world.startRange(1, 3, 'a');
        laptop.start();
        ASSERT_TRUE(world.awaitLaptopInA());
        laptop.cluster.runFor(kJoinCrashWindow + 1s);
    }
    void stopAllAgents() {
        for (ClusterAgent* agent : world.running()) {
            agent->stop();
        }
        laptop.cluster.runFor(2min);
    }
    /// Starts the cluster 'b', to which the node on `host` moves with its name and address.
    void moveToB(int host) {
        world.startRange(4, 5, 'b');
        laptop.host.setCutOff(true);
        world.start(host, 'b');
        laptop.cluster.runFor(5s);
        laptop.host.setCutOff(false);
        laptop.cluster.runFor(2min);
    }
    testing::AssertionResult asksAboutAnotherCluster() const {
        const events::ConnectionState state = laptop.state();
        if (state.kind == StateKind::Refused &&
            state.plan->openRisks().contains(Risk::OtherCluster)) {
            return testing::AssertionSuccess();
        }
        return testing::AssertionFailure() << laptop.transcript();
    }

    TwoClusters world{GetParam()};
    Laptop& laptop = world.laptop;
};

TEST_P(ReplacedCluster, NeedsConsentEachTime) {
    for (const std::string name : {"x", "y"}) {
        stopAllAgents();
        const ClusterAgent& replacement = world.start(1, 'b', name);
        laptop.cluster.runFor(2min);
        ASSERT_TRUE(asksAboutAnotherCluster());
        EXPECT_FALSE(replacement.hasListedLaptop);
        ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
        laptop.cluster.runFor(1min);
        ASSERT_TRUE(replacement.listsAsAlive("laptop")) << laptop.transcript();
    }
}

TEST_P(ReplacedCluster, FollowsAMovedMemberOnlyWithConsent) {
    stopAllAgents();
    moveToB(2);
    ASSERT_TRUE(asksAboutAnotherCluster());
    EXPECT_FALSE(world.hasBListedLaptop());
    ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(world.find(4)->listsAsAlive("laptop")) << laptop.transcript();

    laptop.host.suspend(5min, laptopIp(0));
    laptop.cluster.runFor(1min);
    EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
}

TEST_P(ReplacedCluster, StopsAskingWhenTheFormerMembersReturn) {
    stopAllAgents();
    moveToB(2);
    ASSERT_TRUE(asksAboutAnotherCluster());
    world.start(1, 'a');
    world.start(3, 'a');
    EXPECT_TRUE(world.awaitLaptopInA());
    EXPECT_FALSE(world.hasBListedLaptop());
}

INSTANTIATE_TEST_SUITE_P(PlainAndSerf, ReplacedCluster, testing::Bool());

TEST(FirstJoin, EntersTheObservedClusterAfterItsSeedHasGone) {
    for (const bool isSerf : {false, true}) {
        for (const std::string newName : {"", "moved", "n1"}) {
            SCOPED_TRACE(testing::Message() << "Serf " << isSerf << ", new name " << newName);
            TwoClusters world(isSerf);
            Laptop& laptop = world.laptop;
            world.startRange(1, 3, 'a');
            world.startRange(4, 5, 'b');
            laptop.settings.mode = AccessMode::Observe;
            laptop.start();
            laptop.cluster.runFor(20s);
            world.find(1)->leave();
            laptop.cluster.runFor(90s);
            if (!newName.empty()) {
                world.start(1, 'b', newName);
                laptop.cluster.runFor(30s);
            }
            ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Join}).ok);
            EXPECT_TRUE(world.awaitLaptopInA());
            EXPECT_FALSE(world.hasBListedLaptop());
        }
    }
}

TEST(FirstJoin, AsksAgainIfOnlyNewNamesRespond) {
    TwoClusters world(/*isSerf=*/false);
    Laptop& laptop = world.laptop;
    world.startRange(1, 3, 'a');
    laptop.settings.mode = AccessMode::Observe;
    laptop.start();
    laptop.cluster.runFor(20s);
    for (ClusterAgent* agent : world.running('a')) {
        agent->stop();
    }
    for (int host = 1; host <= 3; ++host) {
        world.start(host, 'a', "new-" + std::to_string(host));
    }
    laptop.cluster.runFor(1min);
    ASSERT_TRUE(laptop.execute(SetModeCommand{AccessMode::Join}).ok);
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(laptop.hasReported("another cluster")) << laptop.transcript();
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    ASSERT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    EXPECT_TRUE(world.awaitLaptopInA());
}

TEST(MergeOption, LetsARejoinMergeTheClusters) {
    TwoClusters world(/*isSerf=*/false);
    Laptop& laptop = world.laptop;
    world.startRange(1, 3, 'a');
    world.startRange(4, 5, 'b');
    laptop.settings.allowMerge = true;
    laptop.settings.seeds.push_back(ClusterAgent::addressOf(2).toString());
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    laptop.cluster.runFor(10s);
    laptop.host.setCutOff(true);
    world.find(1)->leave();
    laptop.cluster.runFor(90s);
    world.start(1, 'b');
    laptop.host.setCutOff(false);
    laptop.cluster.runFor(2min);
    EXPECT_FALSE(world.areApart());
}

TEST(MergeOption, ConsentDoesNotApplyToARejoin) {
    TwoClusters world(/*isSerf=*/false);
    Laptop& laptop = world.laptop;
    world.startRange(1, 3, 'a');
    world.startRange(4, 5, 'b');
    laptop.settings.acceptedRisks.insert(Risk::Merge);
    laptop.settings.seeds.push_back(world.find(2)->node->options().advertise.toString());
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    laptop.cluster.runFor(10s);
    laptop.host.setCutOff(true);
    world.find(1)->leave();
    laptop.cluster.runFor(90s);
    world.start(1, 'b');
    laptop.host.setCutOff(false);
    laptop.cluster.runFor(2min);
    EXPECT_TRUE(world.awaitLaptopInA());
    EXPECT_TRUE(world.areApart());
    EXPECT_FALSE(world.hasBListedLaptop());
}

TEST(MergeOption, OfACommandAlsoAppliesInObserveMode) {
    TwoClusters world(/*isSerf=*/false);
    Laptop& laptop = world.laptop;
    world.startRange(1, 2, 'a');
    world.startRange(4, 5, 'b');
    laptop.settings.mode = AccessMode::Observe;
    laptop.start();
    laptop.cluster.runFor(10s);
    const std::vector seeds{laptop.settings.seeds.front(),
                            world.find(4)->node->options().advertise.toString()};
    EXPECT_TRUE(laptop.execute(JoinCommand{seeds, /*allowMerge=*/true}).ok);
    EXPECT_TRUE(laptop.await([&] { return world.find(2)->listsAsAlive("n5"); }, 2min))
        << laptop.transcript();
}

TEST(MergeOption, DoesNotOutlastAFailedCommand) {
    TwoClusters world(/*isSerf=*/false);
    Laptop& laptop = world.laptop;
    world.start(1, 'a');
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    world.find(1)->stop();
    laptop.cluster.runFor(20s);
    EXPECT_FALSE(
        laptop.execute(JoinCommand{{ClusterAgent::addressOf(2).toString()}, /*allowMerge=*/true})
            .ok);
    world.start(1, 'b', "x1");
    world.start(2, 'b', "x2");
    EXPECT_TRUE(laptop.awaitState(StateKind::Refused)) << laptop.transcript();
    EXPECT_FALSE(world.hasBListedLaptop());
}

TEST(MergeOption, ARefusedCommandLeavesNoTraceBetweenAttempts) {
    for (const bool allowsMerge : {false, true}) {
        Program other("{}", "");
        Laptop laptop(serfCluster());
        laptop.settings.acceptedRisks.clear();
        other.start(laptop.cluster);
        laptop.join();
        const auto setSilent = [&laptop](bool isSilent) {
            for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
                for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
                    ASSERT_TRUE(laptop.cluster.apply(sim::Block{{id}, transport, isSilent}));
                }
            }
        };
        setSilent(true);
        ASSERT_TRUE(laptop.await([&] { return !laptop.host.hasLocalNode(); }));
        EXPECT_FALSE(laptop.execute(JoinCommand{{other.address.toString()}, allowsMerge}).ok);
        laptop.cluster.runFor(30s);
        setSilent(false);
        EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
        laptop.host.suspend(13s, laptopIp(0));
        laptop.cluster.runFor(1min);
        EXPECT_TRUE(other.peerNames.empty());
        EXPECT_EQ(laptop.host.sessionState().seeds, laptop.settings.seeds);
    }
}

TEST(MergeOption, AsksAboutTheRisksOfEveryCluster) {
    for (const std::string way : {"option", "consent", "command"}) {
        Program other("{}", "");
        Laptop laptop(serfCluster());
        other.start(laptop.cluster);
        ASSERT_TRUE(
            laptop.cluster.apply(sim::SetLatency{{other.id}, sim::Latency::constant(30ms)}));
        const std::vector seeds{laptop.settings.seeds.front(), other.address.toString()};
        laptop.settings.seeds = way == "command" ? std::vector<std::string>() : seeds;
        laptop.settings.allowMerge = way == "option";
        laptop.settings.acceptedRisks = {Risk::Merge};
        laptop.start();
        if (way == "command") {
            laptop.execute(JoinCommand{seeds, /*allowMerge=*/true});
        }
        laptop.cluster.runFor(20s);
        EXPECT_EQ(laptop.state().plan->openRisks(),
                  (std::set{Risk::UnknownProgram, Risk::MetaFormat}))
            << way;
        EXPECT_EQ(laptop.host.nodeConnections, 0u) << way;
    }
}

TEST(SerfRejoin, DoesNotBlameUdpWhenTheLastPeerLeaves) {
    TwoClusters world(/*isSerf=*/true);
    world.start(1, 'a');
    world.laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    world.find(1)->leave();
    world.laptop.cluster.runFor(1min);
    EXPECT_EQ(world.laptop.state().kind, StateKind::Alone) << world.laptop.transcript();
}

TEST(SerfRejoin, NeedsANewAddressIfAllMembersWereReplacedDuringAnOutage) {
    TwoClusters world(/*isSerf=*/true);
    Laptop& laptop = world.laptop;
    world.startRange(1, 3, 'a');
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    laptop.host.setCutOff(true);
    world.startRange(4, 6, 'a');
    for (int host = 1; host <= 3; ++host) {
        world.find(host)->leave();
        laptop.cluster.runFor(5s);
    }
    laptop.cluster.runFor(3min);
    ASSERT_EQ(world.find(4)->node->table().size(), 3u) << "only the Serf state has the old names";
    laptop.host.setCutOff(false);
    EXPECT_FALSE(world.awaitLaptopInA(1min));
    EXPECT_TRUE(laptop.execute(JoinCommand{{ClusterAgent::addressOf(5).toString()}}).ok);
    EXPECT_TRUE(world.awaitLaptopInA());
    EXPECT_FALSE(laptop.hasReported("another cluster")) << laptop.transcript();
}

TEST(SerfRejoin, RefusesAnAgentThatRestartsFromTheSnapshotOfAnotherCluster) {
    TwoClusters world(/*isSerf=*/true);
    Laptop& laptop = world.laptop;
    world.startRange(1, 3, 'a');
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    ClusterAgent& restarted = world.start(4, 'b');
    restarted.initialClock = 2;
    restarted.join({laptopIp(0), kDefaultPort});
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(world.areApart());
    EXPECT_FALSE(world.hasBListedLaptop());
}

TEST(SerfRejoin, AdviceNamesAnAgentInsteadOfTheLocalNode) {
    TwoClusters world(/*isSerf=*/true);
    Laptop& laptop = world.laptop;
    world.startRange(1, 4, 'a');
    world.start(5, 'b');
    // Only entered addresses are compared with each other.
    laptop.settings.seeds.push_back(ClusterAgent::addressOf(2).toString());
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    world.find(1)->leave();
    laptop.cluster.runFor(90s);
    world.start(1, 'b');
    laptop.cluster.runFor(90s);
    std::string advice;
    for (const diagnosis::Finding& finding : laptop.host.status().findings) {
        advice += finding.advice.english();
    }
    EXPECT_NE(advice.find("join 10.8.0.2"), std::string::npos) << advice;
}

TEST(SerfRejoin, SendsOnlyItsOwnStatusAndKeepsItsClocks) {
    TwoClusters world(/*isSerf=*/true);
    Laptop& laptop = world.laptop;
    world.startRange(1, 2, 'a');
    world.find(2)->agent->addUserEvents(70);
    world.find(1)->agent->addUserEvents(70);
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    world.find(2)->leave();
    laptop.cluster.runFor(1min);
    world.find(1)->stop();
    laptop.cluster.runFor(1min);

    ClusterAgent& restarted = world.start(1, 'a');
    ASSERT_TRUE(laptop.await([&] { return restarted.hasListedLaptop; }));
    EXPECT_LE(restarted.lastSerfState.eventLTime, 1u) << "the seed has not replied yet";
    EXPECT_TRUE(laptop.await([&] { return restarted.lastSerfState.eventLTime > 70; }, 1min));
    EXPECT_TRUE(restarted.lastSerfState.leftMembers.empty());
    EXPECT_EQ(restarted.lastSerfState.statusLTimes.count("n2"), 0u);
}

/// Moves, replaces and restarts agents at random, while the laptop has random faults and commands.
class RandomSeparation : public testing::TestWithParam<std::uint64_t> {
protected:
    static constexpr int kHostCount = 9;
    /// After this time, no node of its old cluster gossips to a stopped agent.
    static constexpr base::Duration kGossipTime = 90s;

    void SetUp() override {
        std::cout << "repeat with SWIMSCOPE_SEED=" << GetParam() << "\n";
        world.startRange(1, 5, 'a');
        world.startRange(6, 7, 'b');
    }

    /// Changes a random host every few seconds. The agents on `keptHosts` keep running.
    void startChurn(std::set<int> keptHosts) {
        world.repeat(11s, [this, keptHosts] {
            const int host = 1 + static_cast<int>(random.nextBelow(kHostCount));
            if (isChurning && !keptHosts.contains(host)) {
                changeHost(host);
            }
        });
    }
    void changeHost(int host) {
        ClusterAgent* last = world.find(host);
        if (last != nullptr && last->isRunning()) {
            stopAgent(*last);
            return;
        }
        const bool isFree =
            !last || (last->stoppedAt && laptop.cluster.now() >= *last->stoppedAt + kGossipTime);
        if (isFree) {
            const char cluster = random.nextBelow(2) == 0 ? 'a' : 'b';
            const bool keepsName = random.nextBelow(3) > 0;
            world.start(host, cluster, keepsName ? "" : "x" + std::to_string(world.agents.size()));
        }
    }
    void stopAgent(ClusterAgent& agent) {
        // Serf redials a crashed agent, and would merge the clusters by itself after a move.
        if (isSerf || random.nextBelow(2) == 0) {
            agent.leave();
        } else {
            agent.stop();
        }
    }

    /// Returns up to about four minutes. Short times are likely, so that inputs hit transient
    /// states.
    base::Duration drawTime() {
        const std::uint64_t limit = std::uint64_t{1} << (8 + random.nextBelow(11));
        return std::chrono::milliseconds(random.nextBelow(limit));
    }
    void disturbLaptop() {
        SimulatedHost& host = laptop.host;
        switch (random.nextBelow(5)) {
            case 0:
                host.setCutOff(true);
                laptop.cluster.runFor(drawTime());
                host.setCutOff(false);
                break;
            case 1:
                host.setAddress(std::nullopt);
                laptop.cluster.runFor(drawTime());
                host.setAddress(laptopIp(0));
                break;
            case 2:
                host.suspend(drawTime(), laptopIp(0));
                break;
            case 3:
                host.submit(SetModeCommand{AccessMode::Observe});
                laptop.cluster.runFor(drawTime());
                host.submit(SetModeCommand{AccessMode::Join});
                break;
            default:
                host.submit(SetTagsCommand{{{"step", std::to_string(random.nextBelow(100))}}});
        }
        laptop.cluster.runFor(drawTime());
    }

    const bool isSerf = GetParam() % 2 == 0;
    base::Random random{GetParam()};
    TwoClusters world{isSerf, GetParam()};
    Laptop& laptop = world.laptop;
    bool isChurning = true;
};

TEST_P(RandomSeparation, ClustersStayApartWithoutSwimscope) {
    startChurn({});
    laptop.cluster.runFor(20min);
    EXPECT_TRUE(world.areApart());
}

TEST_P(RandomSeparation, ClustersStayApartWithSwimscope) {
    laptop.start();
    startChurn({});
    for (int step = 0; step < 25; ++step) {
        disturbLaptop();
        if (random.nextBelow(4) == 0) {
            laptop.host.submit(AcceptJoinCommand{});
        } else if (random.nextBelow(6) == 0) {
            laptop.logOut();
            laptop.host.crashAndStart(drawTime(), laptop.settings);
        }
        ASSERT_TRUE(world.areApart());
    }
    laptop.logOut();
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(world.areApart());
}

TEST_P(RandomSeparation, IndirectProbesDoNotFollowAMovedNode) {
    laptop.settings.mode = AccessMode::Observe;
    laptop.settings.pollInterval = std::chrono::seconds(5 + random.nextBelow(90));
    laptop.start();
    world.repeat(500ms, [this] { world.pickRunning()->submit(swim::UpdateNode{}); });
    for (int step = 0; step < 6; ++step) {
        laptop.cluster.runFor(10s + drawTime() / 4);
        ClusterAgent& agent = *world.find(1 + static_cast<int>(random.nextBelow(3)));
        const base::Duration downtime = 33s + std::chrono::seconds(random.nextBelow(20));
        laptop.cluster.scheduleAt(laptop.cluster.now() + 1s, [&agent] { agent.leave(); });
        laptop.cluster.scheduleAt(laptop.cluster.now() + downtime, [this, &agent] {
            world.start(agent.host, agent.cluster == 'a' ? 'b' : 'a');
        });
        if (random.nextBelow(3) == 0) {
            laptop.host.suspend(downtime + 1s, laptopIp(0));
        } else {
            laptop.cluster.runFor(downtime + 1s);
        }
        laptop.cluster.runFor(20s);
        ASSERT_TRUE(world.areApart());
    }
}

TEST_P(RandomSeparation, LocalNodeReturnsToItsCluster) {
    laptop.start();
    ASSERT_TRUE(world.awaitLaptopInA());
    // Only the seed and one other host can move to the other cluster.
    startChurn({3, 4, 5, 6, 7, 8, 9});
    for (int step = 0; step < 25; ++step) {
        disturbLaptop();
    }
    isChurning = false;
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(world.awaitLaptopInA(3min));
    EXPECT_FALSE(world.hasBListedLaptop()) << laptop.transcript();
    EXPECT_TRUE(world.areApart());
}

/// A cluster 'a' of one to three nodes, whose hosts go silent and are taken over by 'b'.
class RandomTakeover : public testing::TestWithParam<std::uint64_t> {
protected:
    void SetUp() override {
        std::cout << "repeat with SWIMSCOPE_SEED=" << GetParam() << "\n";
        laptop.settings.joinConfirmation = JoinConfirmation::Products;
        laptop.settings.acceptedRisks.insert(Risk::Membership);
        world.startRange(1, size, 'a');
        for (ClusterAgent* agent : world.running('a')) {
            if (agent->agent) {
                agent->agent->addUserEvents(kEventCount);
            }
        }
        if (random.nextBelow(2) == 0) {
            world.start(9, 'b');
        }
        laptop.start();
        ASSERT_TRUE(world.awaitLaptopInA());
        laptop.cluster.runFor(kJoinCrashWindow + drawTime(40s));
    }
    void TearDown() override {
        laptop.cluster.runFor(drawTime(90s));
        laptop.logOut();
        laptop.cluster.runFor(20s);
        EXPECT_TRUE(world.areApart());
        EXPECT_FALSE(world.hasBListedLaptop()) << laptop.transcript();
        for (const ClusterAgent* agent : world.running('b')) {
            EXPECT_LT(agent->maxReceivedEventClock, kEventCount) << laptop.transcript();
        }
    }

    base::Duration drawTime(std::chrono::milliseconds limit) {
        return std::chrono::milliseconds(
            random.nextBelow(static_cast<std::uint64_t>(limit.count())));
    }
    void silenceCluster() {
        for (ClusterAgent* agent : world.running('a')) {
            agent->stop();
        }
    }
    void takeOverAddresses() {
        for (int host = 1; host <= size; ++host) {
            world.start(host, 'b', "x" + std::to_string(host));
            laptop.cluster.runFor(drawTime(2s));
        }
    }

    /// An earlier takeover is a limit that docs/SECURITY.md describes.
    static constexpr base::Duration kConnectTimeout = 2s;
    static constexpr std::uint64_t kEventCount = 70;
    const int size = 1 + static_cast<int>(GetParam() % 3);
    base::Random random{GetParam()};
    TwoClusters world{/*isSerf=*/GetParam() % 2 == 0, GetParam()};
    Laptop& laptop = world.laptop;
};

TEST_P(RandomTakeover, AfterTheHostsWentSilent) {
    silenceCluster();
    ASSERT_TRUE(laptop.awaitState(StateKind::Alone));
    laptop.cluster.runFor(kConnectTimeout + drawTime(8s));
    takeOverAddresses();
}

TEST_P(RandomTakeover, DuringASuspend) {
    silenceCluster();
    for (int host = 1; host <= size; ++host) {
        laptop.cluster.scheduleAt(laptop.cluster.now() + drawTime(25s), [this, host] {
            world.start(host, 'b', "x" + std::to_string(host));
        });
    }
    laptop.host.suspend(kSuspendGap + 1s + drawTime(9s), laptopIp(0));
}

TEST_P(RandomTakeover, WhileTheDialIsPending) {
    // The hosts go silent between the poll and the dial of the rejoin.
    bool isDialing = false;
    laptop.host.suspend(kSuspendGap + 1s + drawTime(90s), laptopIp(0));
    laptop.host.submit(MembersCommand{});
    ASSERT_FALSE(laptop.host.hasLocalNode());
    laptop.host.onAction = [&](const io::Action& action) {
        if (std::holds_alternative<io::OpenStream>(action) && laptop.host.hasLocalNode()) {
            isDialing = true;
            silenceCluster();
        }
    };
    EXPECT_TRUE(laptop.await([&] { return isDialing; }));
    laptop.host.onAction = {};
    laptop.cluster.runFor(kConnectTimeout + drawTime(4s));
    takeOverAddresses();
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomSeparation, separationSeeds(8));
INSTANTIATE_TEST_SUITE_P(Seeds, RandomTakeover, separationSeeds(24));

}  // namespace
}  // namespace swimscope::session
