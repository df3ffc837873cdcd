#pragma once

#include <cstdlib>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/simulator/sim/cluster/host.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {

/// One process of a memberlist program or of a Serf agent. Its metadata names its cluster.
class ClusterAgent final : public sim::SimulatedApplication {
public:
    ClusterAgent(sim::Cluster& network, std::string agentName, int hostNumber, char clusterName,
                 bool isSerf, std::uint64_t seed)
        : name(std::move(agentName)), host(hostNumber), cluster(clusterName), m_network(network) {
        meta = base::toBytes(std::string("cluster=") + cluster);
        if (isSerf) {
            agent.emplace();
        }
        swim::Options options = swim::Options::preset(swim::Timing::Lan);
        options.name = name;
        options.advertise = addressOf(host);
        options.enableCompression = false;
        node.emplace(options, wire::Security{}, *this, seed);
        m_id = m_network.attach(*node, options.advertise, [this] { handleEvents(); });
        node->start(m_network.now());
        m_network.drainActions(m_id);
    }

    /// Each host has another port, and none has the laptop's.
    static base::Endpoint addressOf(int hostNumber) {
        return {base::IpAddress::v4(10, 8, 0, static_cast<std::uint8_t>(hostNumber)),
                static_cast<std::uint16_t>(7000 + hostNumber)};
    }

    void submit(swim::Command command) {
        node->submitCommand(m_network.now(), /*id=*/1, std::move(command));
        m_network.drainActions(m_id);
    }
    void join(const base::Endpoint& seed) { submit(swim::Join{{seed.toString()}}); }
    /// The simulator cannot detach a node, so a firewall stands in for the end of the process.
    void stop() {
        stoppedAt = m_network.now();
        for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
            EXPECT_TRUE(m_network.apply(sim::Block{{m_id}, transport, /*enabled=*/true}));
        }
    }
    void leave() {
        submit(swim::Leave{.pushPulls = 3});
        m_network.scheduleAt(m_network.now() + 2s, [this] { stop(); });
    }
    /// Joins each member that has failed, as a Serf agent does for 24 hours.
    void redial() {
        for (const auto& [member, address] : std::map(m_failed)) {
            join(address);
        }
    }

    sim::HostId id() const { return m_id; }
    bool isRunning() const { return !stoppedAt && !node->hasLeft(); }
    bool listsAsAlive(std::string_view member) const {
        const auto found = node->find(member);
        return found && found->state == swim::State::Alive;
    }

    base::Bytes localState(bool isJoin) override {
        if (!agent || m_hasHadPeer) {
            return SimulatedApplication::localState(isJoin);
        }
        app_protocols::SerfPushPull state =
            *app_protocols::decodeSerfPushPull(SimulatedApplication::localState(isJoin));
        state.ltime = initialClock;
        return app_protocols::encode(state);
    }
    void mergeRemoteState(base::BytesView state, bool) override {
        const auto serf = app_protocols::decodeSerfPushPull(state);
        if (!serf || !agent) {
            return;
        }
        lastSerfState = *serf;
        maxReceivedEventClock = std::max(maxReceivedEventClock, serf->eventLTime);
        for (const std::string& member : serf->leftMembers) {
            if (!listsAsAlive(member)) {
                m_failed.erase(member);
            }
        }
    }

    const std::string name;
    const int host;
    const char cluster;
    std::optional<swim::Node> node;
    std::optional<base::Instant> stoppedAt;
    /// The nodes of another cluster that the member list has ever had.
    Texts foreignMembers;
    bool hasListedLaptop = false;
    /// Serf's member clock before the first join. A snapshot restores a higher one.
    std::uint64_t initialClock = 1;
    /// The most entries that a push/pull started by the laptop has had.
    std::size_t maxEntriesFromLaptop = 0;
    app_protocols::SerfPushPull lastSerfState;
    std::uint64_t maxReceivedEventClock = 0;

private:
    void handleEvents() {
        std::vector<swim::Event> events;
        node->takeEvents(events);
        for (const swim::Event& event : events) {
            if (agent) {
                agent->handleEvent(event);
            }
            if (const auto* joined = std::get_if<swim::NodeJoined>(&event)) {
                handleJoined(joined->member);
            } else if (const auto* died = std::get_if<swim::NodeDied>(&event); died && agent) {
                m_failed[std::string(died->member.name())] = died->member.identity->address();
            } else if (const auto* exchange = std::get_if<swim::PushPullDone>(&event)) {
                if (!exchange->initiated && exchange->peer.ip == laptopIp(0)) {
                    maxEntriesFromLaptop = std::max(maxEntriesFromLaptop, exchange->nodes);
                }
            }
        }
    }
    void handleJoined(const swim::Member& member) {
        m_failed.erase(std::string(member.name()));
        if (member.name() != name) {
            m_hasHadPeer = true;
        }
        if (member.name() == "laptop") {
            hasListedLaptop = true;
        } else if (!base::equal(member.identity->meta(), meta)) {
            foreignMembers.emplace(member.name());
        }
    }

    sim::Cluster& m_network;
    sim::HostId m_id = sim::kNoHost;
    bool m_hasHadPeer = false;
    std::map<std::string, base::Endpoint> m_failed;
};

/// The clusters 'a' and 'b' on one network, and a laptop whose seed is the host 1. Every few
/// seconds, each agent announces itself anew, so that every packet can carry gossip.
class TwoClusters {
public:
    TwoClusters(bool isSerf, std::uint64_t seed = 1)
        : laptop(makeOptions(seed)), m_isSerf(isSerf), m_random(seed) {
        laptop.settings.seeds = {ClusterAgent::addressOf(1).toString()};
        // These agents cannot report that the name belonged to a Swimscope node.
        laptop.settings.acceptedRisks.insert(Risk::NameReuse);
        repeat(3s, [this] {
            if (ClusterAgent* agent = pickRunning()) {
                agent->submit(swim::UpdateNode{});
            }
        });
        repeat(7s, [this] {
            if (ClusterAgent* agent = pickRunning()) {
                agent->redial();
            }
        });
    }

    /// Starts an agent, which joins through a running agent of its cluster. The default name is
    /// that of the host, such as "n3".
    ClusterAgent& start(int host, char cluster, std::string name = {}) {
        if (name.empty()) {
            name = "n" + std::to_string(host);
        }
        const ClusterAgent* seed = pickRunning(cluster);
        ClusterAgent& agent = agents.emplace_back(laptop.cluster, std::move(name), host, cluster,
                                                  m_isSerf, m_random.next());
        if (seed != nullptr) {
            agent.join(ClusterAgent::addressOf(seed->host));
        }
        return agent;
    }
    /// Starts agents on the hosts `first` to `last`, and lets them converge.
    void startRange(int first, int last, char cluster) {
        for (int host = first; host <= last; ++host) {
            start(host, cluster);
            laptop.cluster.runFor(200ms);
        }
        laptop.cluster.runFor(2s);
    }
    /// Returns the last agent that was started on the host, or null.
    ClusterAgent* find(int host) {
        for (auto agent = agents.rbegin(); agent != agents.rend(); ++agent) {
            if (agent->host == host) {
                return &*agent;
            }
        }
        return nullptr;
    }
    /// Returns the running agents of a cluster, or of both if `cluster` is 0.
    std::vector<ClusterAgent*> running(char cluster = 0) {
        std::vector<ClusterAgent*> found;
        for (ClusterAgent& agent : agents) {
            if (agent.isRunning() && (cluster == 0 || agent.cluster == cluster)) {
                found.push_back(&agent);
            }
        }
        return found;
    }
    ClusterAgent* pickRunning(char cluster = 0) {
        const auto candidates = running(cluster);
        return candidates.empty() ? nullptr : candidates[m_random.nextBelow(candidates.size())];
    }
    /// Calls `action` at this interval for the rest of the run, also while the laptop is suspended.
    void repeat(base::Duration interval, std::function<void()> action) {
        laptop.cluster.scheduleAt(laptop.cluster.now() + interval, [this, interval, action] {
            action();
            repeat(interval, action);
        });
    }

    /// Returns true if the session has joined, and all running agents of 'a' list it as alive.
    bool isLaptopInA() {
        const auto listsLaptop = [](ClusterAgent* agent) { return agent->listsAsAlive("laptop"); };
        return laptop.state().kind == StateKind::Joined &&
               std::ranges::all_of(running('a'), listsLaptop);
    }
    testing::AssertionResult awaitLaptopInA(base::Duration timeout = 2min) {
        if (laptop.await([this] { return isLaptopInA(); }, timeout)) {
            return testing::AssertionSuccess();
        }
        return testing::AssertionFailure() << laptop.transcript();
    }
    testing::AssertionResult areApart() const {
        for (const ClusterAgent& agent : agents) {
            if (!agent.foreignMembers.empty()) {
                return testing::AssertionFailure()
                       << agent.name << " of cluster " << agent.cluster << " has listed "
                       << *agent.foreignMembers.begin() << "\n"
                       << laptop.transcript();
            }
        }
        return testing::AssertionSuccess();
    }
    bool hasBListedLaptop() const {
        return std::ranges::any_of(agents, [](const ClusterAgent& agent) {
            return agent.cluster == 'b' && agent.hasListedLaptop;
        });
    }

    /// Precedes `laptop`, because the attached nodes must outlive the simulated network.
    std::deque<ClusterAgent> agents;
    Laptop laptop;

private:
    static sim::ClusterOptions makeOptions(std::uint64_t seed) {
        // The simulator's own host takes no part.
        sim::ClusterOptions options = smallCluster(seed);
        options.nodes = 1;
        return options;
    }

    const bool m_isSerf;
    base::Random m_random;
};

/// Returns the seeds 1 to `count`, or only SWIMSCOPE_SEED if it is set.
inline auto separationSeeds(std::uint64_t count) {
    const char* chosen = std::getenv("SWIMSCOPE_SEED");
    const std::uint64_t first = chosen ? std::strtoull(chosen, nullptr, 10) : 1;
    return testing::Range(first, first + (chosen ? 1 : count));
}

}  // namespace swimscope::session
