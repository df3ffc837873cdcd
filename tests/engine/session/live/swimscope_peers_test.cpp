// Several Swimscope sessions in one cluster.

#include <deque>

#include <gtest/gtest.h>

#include "tests/engine/session/live/two_clusters.h"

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

INSTANTIATE_TEST_SUITE_P(Seeds, SwimscopePeers, testing::Range<std::uint64_t>(1, 7));

}  // namespace
}  // namespace swimscope::session
