#include <algorithm>
#include <filesystem>
#include <map>
#include <random>

#include <gtest/gtest.h>

#include "engine/monitor/recording/history_lookup.h"
#include "engine/monitor/recording/session_writer.h"
#include "engine/monitor/recording/store/store_reader.h"
#include "tests/engine/monitor/session/live/two_clusters.h"

namespace swimscope::session {
namespace {

/// Sessions that share one history folder, on a network with the clusters 'a' and 'b'.
class SharedHistories : public TwoClusters {
public:
    SharedHistories(bool isSerf, std::uint64_t seed) : TwoClusters(isSerf, seed) {
        std::filesystem::create_directory(folder);
    }
    ~SharedHistories() {
        disconnect();
        std::filesystem::remove_all(folder);
    }

    void connect(const std::vector<int>& seedHosts, AccessMode mode = AccessMode::Observe,
                 base::Duration duration = 30s) {
        disconnect();
        LiveSettings settings = laptop.settings;
        settings.mode = mode;
        settings.seeds.clear();
        for (const int host : seedHosts) {
            settings.seeds.push_back(ClusterAgent::addressOf(host).toString());
        }
        settings.recording = {.file = file, .folder = folder, .seeds = settings.seeds};
        m_writer.emplace(*settings.recording);
        SimulatedHost& started = m_hosts.emplace_back(laptop.cluster, m_hosts.size() + 1);
        started.setAddress(laptopIp(m_hosts.size()));
        started.entrySink = &*m_writer;
        started.onRecord = [](const events::EventRecord&) {};
        ASSERT_TRUE(started.start(settings));
        run(duration);
    }
    void disconnect() {
        if (m_writer) {
            host().entrySink = nullptr;
            host().crash();
            m_writer.reset();
        }
    }
    void run(base::Duration duration) {
        laptop.cluster.runFor(duration);
        if (m_writer) {
            m_writer->commit();
        }
    }
    void setCut(const ClusterAgent& isolated, bool isCut) {
        for (const ClusterAgent* peer : running(isolated.cluster)) {
            for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
                if (peer != &isolated) {
                    EXPECT_TRUE(laptop.cluster.apply(
                        sim::Block{{isolated.id(), peer->id()}, transport, isCut}));
                }
            }
        }
    }
    /// Ends an agent gracefully, and waits until its peers have reaped it.
    void retire(ClusterAgent& agent) {
        agent.leave();
        run(70s);
    }

    SimulatedHost& host() { return m_hosts.back(); }
    std::string path() const { return m_writer->state().location; }
    /// Returns the running agents of a cluster as "NAME ADDRESS".
    Texts listAgents(char cluster) {
        Texts nodes;
        for (const ClusterAgent* agent : running(cluster)) {
            nodes.insert(agent->name + " " + ClusterAgent::addressOf(agent->host).toString());
        }
        return nodes;
    }
    /// Returns the alive nodes of the session's status, in the form of listAgents().
    Texts listShown() {
        Texts nodes;
        for (const diagnosis::MemberStatus& member : host().status().members) {
            if (member.verdict() == diagnosis::Verdict::Alive) {
                nodes.insert(std::string(member.name()) + " " + member.address().toString());
            }
        }
        return nodes;
    }
    /// Returns the alive nodes that the session's history would restore.
    Texts listSaved() const {
        Texts nodes;
        const auto saved = (*recording::StoreReader::open(path()))->readSavedNodes();
        for (const diagnosis::SavedMember& member : *saved) {
            if (member.verdict == diagnosis::Verdict::Alive) {
                nodes.insert(member.name + " " + member.address.toString());
            }
        }
        return nodes;
    }
    Texts listFindings() {
        Texts titles;
        for (const diagnosis::Finding& finding : host().status().findings) {
            titles.insert(finding.text.english());
        }
        return titles;
    }
    bool hasFinding(diagnosis::CauseCode cause) {
        return std::ranges::count(host().status().findings, cause, &diagnosis::Finding::cause) > 0;
    }

    const std::string folder =
        testing::TempDir() + "swimscope-separation-" + std::to_string(std::random_device()());
    /// If set, all sessions record to this file.
    std::string file;

private:
    std::optional<recording::SessionWriter> m_writer;
    std::deque<SimulatedHost> m_hosts;
};

class HistorySeparation : public testing::TestWithParam<bool>, public SharedHistories {
protected:
    HistorySeparation() : SharedHistories(GetParam(), /*seed=*/1) {
        startRange(1, 4, 'a');
        startRange(11, 14, 'b');
    }
};

INSTANTIATE_TEST_SUITE_P(PlainAndSerf, HistorySeparation, testing::Bool());

/// The local node has a custom name and raw metadata, so its entry does not identify Swimscope.
class UnmarkedLocalNode : public HistorySeparation {
protected:
    void SetUp() override {
        laptop.settings.meta = base::toBytes(std::string(R"({"role":"debug"})"));
        connect({1}, AccessMode::Join);
        ASSERT_TRUE(find(1)->listsAsAlive("laptop"));
    }
    void leave() {
        host().submit(SetModeCommand{AccessMode::Observe});
        run(10s);
        ASSERT_FALSE(find(1)->listsAsAlive("laptop"));
    }
    /// Starts a session with the saved history, and returns after its first poll rounds.
    void reconnect() { connect({1}, AccessMode::Observe, 8s); }
    /// Ignores the other nodes, whose frequent announcements are reported as flapping.
    void expectNoOutage() {
        for (const diagnosis::Finding& finding : host().status().findings) {
            if (finding.cause != diagnosis::CauseCode::StaleSelfEntry) {
                EXPECT_EQ(std::ranges::count(finding.nodes, "laptop"), 0) << finding.text.english();
            }
        }
    }
};

INSTANTIATE_TEST_SUITE_P(PlainAndSerf, UnmarkedLocalNode, testing::Bool());

TEST_P(UnmarkedLocalNode, LeaveIsNoOutageInLaterSessions) {
    leave();
    for (int session = 0; session < 2; ++session) {
        reconnect();
        EXPECT_EQ(listFindings(), Texts());
    }
}

// Peers list the node as dead, as memberlist 0.1 does after every leave.
TEST_P(UnmarkedLocalNode, UnreceivedLeaveIsNoOutageInLaterSessions) {
    host().setCutOff(true);
    host().submit(SetModeCommand{AccessMode::Observe});
    run(15s);
    host().setCutOff(false);
    run(5s);
    reconnect();
    ASSERT_TRUE(hasFinding(diagnosis::CauseCode::StaleSelfEntry));
    expectNoOutage();
    run(3min);
    expectNoOutage();
}

TEST_P(UnmarkedLocalNode, KilledProgramIsNoOutageInLaterSessions) {
    for (int session = 0; session < 3; ++session) {
        reconnect();
        const diagnosis::MemberStatus* member = host().status().find("laptop");
        ASSERT_TRUE(member);
        EXPECT_TRUE(member->isVisitor());
    }
    expectNoOutage();
    run(2min);
    expectNoOutage();
}

TEST_P(UnmarkedLocalNode, ReapedEntryIsNotRestored) {
    leave();
    disconnect();
    run(3min);
    reconnect();
    EXPECT_EQ(listFindings(), Texts());
    EXPECT_EQ(host().status().counts.dead, 0U);
}

TEST_P(UnmarkedLocalNode, NodeThatTakesTheNameIsMonitored) {
    leave();
    disconnect();
    run(70s);
    ClusterAgent& successor = start(5, 'a', "laptop");
    run(10s);
    successor.stop();
    reconnect();
    run(1min);
    const diagnosis::MemberStatus* member = host().status().find("laptop");
    ASSERT_TRUE(member);
    EXPECT_FALSE(member->isVisitor());
    EXPECT_EQ(member->verdict(), diagnosis::Verdict::Dead);
    EXPECT_TRUE(std::ranges::any_of(listFindings(), [](const std::string& title) {
        return title.starts_with("Node ") && title.find("laptop") != std::string::npos;
    })) << testing::PrintToString(listFindings());
}

TEST_P(HistorySeparation, MovedNodeIsNeitherAPartitionNorDown) {
    connect({1});
    const std::string staging = path();
    disconnect();
    retire(*find(4));
    start(4, 'b');
    run(10s);

    connect({11});
    EXPECT_NE(path(), staging);
    connect({1});
    EXPECT_EQ(path(), staging);
    EXPECT_EQ(listShown(), listAgents('a'));
    EXPECT_EQ(listFindings(), Texts());
}

TEST_P(HistorySeparation, MostNodesMoveWhileTheClusterIsObserved) {
    connect({1});
    const std::string staging = path();
    for (const int host : {2, 3, 4}) {
        find(host)->leave();
    }
    run(70s);
    for (const int host : {2, 3, 4}) {
        start(host, 'b');
    }
    run(3min);
    EXPECT_EQ(listSaved(), listAgents('a'));
    connect({11});
    EXPECT_NE(path(), staging);
}

TEST_P(HistorySeparation, GroupsOfOneHistoryAreAPartition) {
    connect({1});
    const std::string before = path();
    disconnect();
    setCut(*find(1), true);
    run(3min);
    for (const int seed : {1, 2}) {
        connect({seed});
        EXPECT_EQ(path(), before);
        EXPECT_EQ(listShown(), listAgents('a'));
        EXPECT_EQ(listSaved(), listAgents('a'));
    }
}

TEST_P(HistorySeparation, ClustersWithTheSameNamesStayApart) {
    for (int host = 21; host <= 25; ++host) {
        start(host, 'c', "n" + std::to_string(host - 20));
        run(1s);
    }
    connect({1, 21});
    run(2min);
    EXPECT_TRUE(listSaved() == listAgents('a') || listSaved() == listAgents('c'))
        << testing::PrintToString(listSaved());
    connect({1});
    EXPECT_EQ(listShown(), listAgents('a'));
    connect({21});
    EXPECT_EQ(listShown(), listAgents('c'));
}

TEST_P(HistorySeparation, KeepsTheHistoryIfAllNodesRestartAtNewAddresses) {
    connect({1, 21});
    const std::string before = path();
    for (ClusterAgent* agent : running('a')) {
        agent->stop();
    }
    for (int host = 21; host <= 24; ++host) {
        start(host, 'a', "n" + std::to_string(host - 20));
    }
    run(2min);
    start(25, 'a');
    run(30s);
    EXPECT_EQ(listSaved(), listAgents('a'));
    connect({25});
    EXPECT_EQ(path(), before);
}

TEST_P(HistorySeparation, NamedFileAdoptsTheOnlyClusterThatResponds) {
    file = folder + "/service.swimscope";
    connect({1});
    for (ClusterAgent* agent : running('a')) {
        agent->stop();
    }
    start(1, 'c', "first");
    run(5s);
    start(21, 'c');
    run(2min);
    EXPECT_EQ(listSaved(), listAgents('c'));
    connect({1});
    EXPECT_EQ(host().status().members.size(), 2u);
    EXPECT_FALSE(hasFinding(diagnosis::CauseCode::Dead));
}

TEST_P(HistorySeparation, FusedHistoryOfAnEarlierReleaseNeverLeadsToAJoin) {
    connect({1, 11});
    const auto fused = diagnosis::saveHistory(host().status(), {});
    disconnect();
    laptop.host.context.history = fused;
    laptop.settings.mode = AccessMode::Observe;
    laptop.settings.acceptedRisks.insert(Risk::Merge);
    laptop.start();
    run(30s);
    ASSERT_EQ(laptop.host.status().matrix.responderCount(), 8u);

    for (ClusterAgent* agent : running('a')) {
        agent->stop();
    }
    laptop.host.submit(SetModeCommand{AccessMode::Join});
    run(2min);
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_FALSE(laptop.hasReported("10.8.0.11")) << laptop.transcript();

    start(1, 'c', "first");
    run(1min);
    // The user has observed other nodes at this address.
    EXPECT_TRUE(laptop.hasReported("another cluster")) << laptop.transcript();
    laptop.host.submit(AcceptJoinCommand{});
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();

    find(1)->stop();
    run(5min);
    EXPECT_FALSE(laptop.hasReported("10.8.0.11")) << laptop.transcript();
    EXPECT_FALSE(hasBListedLaptop());
}

TEST_P(HistorySeparation, JoinCommandDoesNotFallBackOnTheFormerCluster) {
    laptop.start();
    ASSERT_TRUE(awaitLaptopInA());
    laptop.execute(SetModeCommand{AccessMode::Observe});
    run(10s);
    laptop.host.nodeConnections = 0;
    laptop.execute(JoinCommand{{ClusterAgent::addressOf(99).toString()}});
    run(2min);
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_TRUE(laptop.hasReported("10.8.0.99")) << laptop.transcript();
}

// Serf would redial the address, and so make the new node a member.
TEST(ReusedAddress, LeavesItsFormerNodeDownAlsoInTheNextSession) {
    SharedHistories network(/*isSerf=*/false, /*seed=*/1);
    network.startRange(1, 4, 'a');
    network.connect({1});
    const auto listFindings = [&network] {
        Texts titles = network.listFindings();
        // The repeated announcements of the fixture's agents look like refutations.
        titles.erase("Several nodes flapping (repeated suspicions and refutations)");
        return titles;
    };
    network.find(3)->stop();
    network.run(70s);
    ASSERT_EQ(listFindings(), Texts{"Node unreachable from here: n3 (marked dead)"});

    network.start(3, 'c', "stranger");
    network.run(2min);
    EXPECT_EQ(listFindings(), Texts{"Node down: n3 (address reused)"});
    network.connect({1});
    EXPECT_EQ(listFindings(), Texts{"Node down: n3 (address reused)"});
    EXPECT_EQ(network.listShown(), network.listAgents('a'));
}

/// Changes two clusters of one to five nodes at random, and connects to them in between.
class RandomHistories : public testing::TestWithParam<std::uint64_t>, public SharedHistories {
protected:
    RandomHistories() : SharedHistories(/*isSerf=*/GetParam() % 2 == 0, GetParam()) {
        for (const char cluster : {'a', 'b'}) {
            for (auto count = 1 + m_choices.nextBelow(5); count > 0; --count) {
                addAgent(cluster);
            }
        }
    }

    static char selectOther(char cluster) { return cluster == 'a' ? 'b' : 'a'; }

    void addAgent(char cluster) {
        start(++m_lastHost, cluster);
        run(10s);
    }

    /// Observes one cluster, which must appear alone and in a history of its own.
    void observe(char cluster) {
        connect({pickRunning(cluster)->host});
        EXPECT_EQ(listShown(), listAgents(cluster));
        EXPECT_EQ(listSaved(), listAgents(cluster));
        EXPECT_FALSE(hasFinding(diagnosis::CauseCode::Partition));
        EXPECT_EQ(m_owners.try_emplace(path(), cluster).first->second, cluster);
        if (m_expectedPaths.contains(cluster)) {
            EXPECT_EQ(path(), m_expectedPaths[cluster]);
        }
        m_expectedPaths[cluster] = path();
    }

    void replaceAllNodes(char cluster) {
        for (ClusterAgent* old : running(cluster)) {
            addAgent(cluster);
            if (m_choices.nextBelow(2) == 0) {
                old->leave();
            } else {
                old->stop();
            }
            run(20s);
        }
    }

    void restartAllNodes(char cluster) {
        for (ClusterAgent* old : running(cluster)) {
            old->stop();
            run(5s);
            start(old->host, cluster, old->name);
            run(20s);
        }
    }

    void partitionAndHeal(char cluster) {
        ClusterAgent& isolated = *pickRunning(cluster);
        setCut(isolated, true);
        run(2min);
        setCut(isolated, false);
        for (const ClusterAgent* peer : running(cluster)) {
            isolated.join(ClusterAgent::addressOf(peer->host));
            run(2s);
        }
        run(30s);
    }

    /// Gives the address of one agent, and maybe its name, to the other cluster.
    void moveAgent(char cluster) {
        ClusterAgent& moved = *pickRunning(cluster);
        const bool isObserved = m_choices.nextBelow(2) == 0;
        const bool keepsName = m_choices.nextBelow(2) == 0;
        if (isObserved) {
            connect({moved.host});
        } else {
            disconnect();
        }
        retire(moved);
        start(moved.host, selectOther(cluster), keepsName ? moved.name : moved.name + "x");
        run(2min);
        if (isObserved) {
            EXPECT_EQ(listSaved(), listAgents(cluster));
        }
        // A single node that has gained a peer without an observer starts a new history.
        if (running(selectOther(cluster)).size() == 2) {
            m_expectedPaths.erase(selectOther(cluster));
        }
    }

    void runStep() {
        const char cluster = m_choices.nextBelow(2) == 0 ? 'a' : 'b';
        const auto step = m_choices.nextBelow(5);
        SCOPED_TRACE(testing::Message() << "step " << step << " in cluster " << cluster);
        observe(cluster);
        if (step == 0) {
            replaceAllNodes(cluster);
        } else if (step == 1) {
            restartAllNodes(cluster);
        } else if (step == 2) {
            partitionAndHeal(cluster);
        } else if (step == 3 && running(cluster).size() > 1) {
            moveAgent(cluster);
        } else {
            connect({pickRunning('a')->host, pickRunning('b')->host});
            EXPECT_EQ(listSaved(), listAgents(m_owners.at(path())));
        }
        ASSERT_TRUE(areApart());
        observe(selectOther(cluster));
        observe(cluster);
    }

private:
    base::Random m_choices{GetParam()};
    int m_lastHost = 0;
    /// The cluster of each history, and the history that each cluster must continue.
    std::map<std::string, char> m_owners;
    std::map<char, std::string> m_expectedPaths;
};

TEST_P(RandomHistories, EachHistoryHoldsOneClusterAndKeepsIt) {
    SCOPED_TRACE(testing::Message() << "seed " << GetParam());
    observe('a');
    observe('b');
    for (int step = 0; step < 6 && !HasFailure(); ++step) {
        runStep();
    }
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomHistories, separationSeeds(30));

}  // namespace
}  // namespace swimscope::session
