// Several Swimscope sessions in one cluster.

#include <deque>

#include <gtest/gtest.h>

#include "tests/engine/monitor/session/live/two_clusters.h"

namespace swimscope::session {
namespace {

/// The parameter is the random seed. Agents run Serf if it is even.
class SwimscopePeers : public testing::TestWithParam<std::uint64_t> {
protected:
    struct Peer {
        Peer(sim::Cluster& network, std::uint64_t seed) : host(network, seed) {}
        base::Endpoint address() const { return {*host.address(), kDefaultPort}; }
        void record(const events::EventRecord& entry) {
            if (const auto* next = std::get_if<events::ConnectionState>(&entry.event)) {
                state = *next;
                kinds.insert(state.kind);
                log += std::to_string(entry.wallTime.time_since_epoch() / 1s) + " " +
                       state.text.english() + "\n";
            }
        }

        SimulatedHost host;
        LiveSettings settings;
        events::ConnectionState state;
        std::set<StateKind> kinds;
        std::string log;
    };

    void startPeers(std::uint64_t count, const std::vector<base::Endpoint>& seeds) {
        for (std::uint64_t i = 0; i < count; ++i) {
            Peer& peer = peers.emplace_back(network, 100 * GetParam() + peers.size());
            peer.settings = world.laptop.settings;
            peer.settings.name = "scope-" + std::to_string(peers.size());
            peer.settings.seeds.clear();
            for (const base::Endpoint& seed : seeds) {
                peer.settings.seeds.push_back(seed.toString());
            }
            peer.host.setAddress(
                base::IpAddress::v4(10, 8, 0, static_cast<std::uint8_t>(100 + peers.size())));
            peer.host.onRecord = [&peer](const events::EventRecord& entry) { peer.record(entry); };
            ASSERT_TRUE(peer.host.start(peer.settings));
            network.runFor(2300ms);
        }
        network.runFor(1min);
    }
    void quit(Peer& peer) {
        peer.host.finish();
        ASSERT_TRUE(world.laptop.await([&] { return peer.host.hasEnded(); }));
        peer.host.crash();
    }
    /// Joins two to four sessions to a cluster, and then stops all its agents.
    void outliveAgents() {
        world.startRange(1, 3, 'a');
        startPeers(2 + GetParam() % 3, {ClusterAgent::addressOf(1)});
        stopAgents();
    }
    void stopAgents() {
        for (ClusterAgent* agent : world.running()) {
            agent->stop();
        }
        network.runFor(2min);
    }
    void startAgents(const std::string& prefix) {
        for (int host = 1; host <= 3; ++host) {
            world.start(host, 'a', prefix + std::to_string(host));
        }
        network.runFor(2min);
    }
    void expectListedByAgents() {
        for (const Peer& peer : peers) {
            EXPECT_EQ(peer.state.kind, StateKind::Joined) << peer.log;
            EXPECT_TRUE(world.find(2)->listsAsAlive(peer.settings.name)) << peer.log;
        }
    }

    const bool isSerf = GetParam() % 2 == 0;
    TwoClusters world{isSerf, GetParam()};
    sim::Cluster& network = world.laptop.cluster;
    std::deque<Peer> peers;
};

TEST_P(SwimscopePeers, ReadmitANodeThatHasLeftOrDied) {
    world.laptop.settings.app = isSerf ? "serf" : "auto";
    startPeers(1, {});
    startPeers(3, {peers[0].address()});
    startPeers(1, {peers[1].address()});
    // Only the first node accepts gossip from any address.
    quit(peers[0]);
    Peer& peer = peers.back();
    for (const base::Duration downtime : {8s, 15s, 29s, 31s, 33s, 38s}) {
        for (const bool leaves : {true, false}) {
            if (leaves) {
                quit(peer);
            }
            peer.kinds.clear();
            peer.host.crashAndStart(downtime, peer.settings);
            network.runFor(JoinStateTracker::kRefusalTimeout);
            ASSERT_EQ(peer.state.kind, StateKind::Joined) << peer.log;
            network.runFor(1min);
            ASSERT_FALSE(peer.kinds.contains(StateKind::Refused)) << peer.log;
        }
    }
}

TEST_P(SwimscopePeers, FollowAgentsThatReturnUnderNewNames) {
    outliveAgents();
    for (const char* prefix : {"x", "y"}) {
        EXPECT_EQ(peers[0].state.text.english(),
                  "The local node's only remaining peers are other Swimscope nodes.");
        startAgents(prefix);
        // Each session needs its own consent.
        for (Peer& peer : peers) {
            ASSERT_EQ(peer.state.kind, StateKind::Refused) << peer.log;
            EXPECT_FALSE(world.find(1)->node->find(peer.settings.name));
            peer.host.submit(AcceptJoinCommand{});
            network.runFor(1min);
        }
        expectListedByAgents();
        stopAgents();
    }
}

TEST_P(SwimscopePeers, FollowNewAgentsWithTheMergeOption) {
    world.laptop.settings.allowMerge = true;
    outliveAgents();
    startAgents("x");
    expectListedByAgents();
}

TEST_P(SwimscopePeers, TakeNoPeerAlongToAnotherCluster) {
    outliveAgents();
    peers[0].host.submit(SetPollingCommand{.paused = true});
    startAgents("x");
    for (Peer& peer : peers) {
        if (&peer != &peers[0]) {
            peer.host.submit(AcceptJoinCommand{});
        }
    }
    network.runFor(2min);
    EXPECT_TRUE(world.find(1)->listsAsAlive("scope-2")) << peers[1].log;
    EXPECT_FALSE(world.find(1)->listsAsAlive("scope-1")) << peers[0].log;
}

TEST_P(SwimscopePeers, ReturnToTheAgentsAfterRejoiningEachOther) {
    world.startRange(1, 3, 'a');
    startPeers(3, {ClusterAgent::addressOf(1)});
    stopAgents();
    for (Peer& peer : peers) {
        peer.host.suspend(20s, peer.host.address());
        network.runFor(1min);
    }
    startAgents("n");
    expectListedByAgents();
}

TEST_P(SwimscopePeers, StayTogetherAfterAProgramHasLeft) {
    world.laptop.settings.app = isSerf ? "serf" : "auto";
    startPeers(1, {});
    startPeers(2, {peers[0].address()});
    world.start(1, 'a').join(peers[0].address());
    network.runFor(10s);
    startPeers(1, {peers[0].address()});
    startPeers(1, {peers[0].address(), ClusterAgent::addressOf(1)});
    for (Peer& peer : peers) {
        ASSERT_TRUE(world.find(1)->listsAsAlive(peer.settings.name)) << peer.log;
        peer.kinds = {peer.state.kind};
    }
    world.find(1)->leave();
    network.runFor(2min);
    startAgents("x");
    for (const Peer& peer : peers) {
        EXPECT_EQ(peer.kinds, std::set{StateKind::Joined}) << peer.log;
        EXPECT_FALSE(world.find(1)->node->find(peer.settings.name));
    }
}

TEST_P(SwimscopePeers, StayTogetherIfAProgramReplacesTheFirstNode) {
    startPeers(1, {});
    startPeers(3, {peers[0].address()});
    quit(peers[0]);
    network.runFor(1min);
    const ClusterAgent& program = world.start(101, 'b');
    network.runFor(2min);
    EXPECT_EQ(peers[1].state.kind, StateKind::Joined) << peers[1].log;
    EXPECT_EQ(program.node->table().size(), 1u);
}

INSTANTIATE_TEST_SUITE_P(Seeds, SwimscopePeers, testing::Range<std::uint64_t>(3, 5));

}  // namespace
}  // namespace swimscope::session
