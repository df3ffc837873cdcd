#pragma once

#include <array>
#include <chrono>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/check.h"
#include "engine/common/io/state_machine.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/gui/support/simulated_cluster.h"

namespace swimscope::gui::test::agreement {

using namespace std::chrono_literals;

/// Three simulated Consul servers in dc1, each with an HTTP API. Raft is a model: a majority that
/// loses its leader has the next one after kElectionTime, and a follower names a lost leader for
/// kHeartbeatTimeout. The site must outlive every run of the network.
class ConsulSite {
public:
    static constexpr base::Duration kHeartbeatTimeout = 5s;
    static constexpr base::Duration kElectionTime = 7s;
    /// The first leader, and the server that stays with Swimscope's host unless it is that leader.
    static constexpr sim::HostId kLeader = 2;
    static constexpr sim::HostId kFollower = 1;

    ConsulSite(SimulatedCluster& network, std::uint64_t seed) : m_network(network) {
        network.reset({.nodes = 3, .seed = seed, .timing = swim::Timing::Lan, .isSerf = true});
        for (const sim::HostId id : kServers) {
            const app_protocols::Tags tags{
                {"role", "consul"}, {"dc", "dc1"}, {"expect", "3"},        {"port", "8300"},
                {"id", nameOf(id)}, {"vsn", "2"},  {"build", "1.17.0:abc"}};
            require(sim::SetMeta{id, app_protocols::encodeTagMap(tags)});
            // The announcement of a leader is a user event.
            simulator().host(id).application().agent->addUserEvents(1);
            Api& api = m_apis.emplace_back(*this, id);
            api.port = simulator().attach(api, {simulator().addressOf(id).ip, 8500});
        }
        network.run(5s);
    }

    std::string nameOf(sim::HostId id) const { return simulator().host(id).config().name; }
    std::string addressOf(sim::HostId id) const { return simulator().addressOf(id).toString(); }
    /// Returns the name of the true leader, or an empty string.
    std::string leader() const {
        const sim::HostId id = findLeader();
        return id == sim::kNoHost ? "" : nameOf(id);
    }

    /// Separates `server` and Swimscope's host from the other servers. The simulator cannot apply a
    /// partition to that host, so the others are cut off from each other too, which it cannot see.
    void separate(sim::HostId server) {
        m_minority = server;
        replaceLeader(server == m_leader ? kFollower : m_leader);
        for (const Api& api : m_apis) {
            if (api.server != server) {
                block(api.server);
                block(api.port);
            }
        }
    }
    /// Kills all servers except kFollower.
    void killMajority() {
        m_minority = kFollower;
        replaceLeader(sim::kNoHost);
        for (const Api& api : m_apis) {
            if (api.server != kFollower) {
                require(sim::Kill{api.server});
                block(api.port);
            }
        }
    }
    void heal() {
        m_minority = sim::kNoHost;
        require(sim::Heal{});
        // Serf reconnects to failed nodes.
        for (const sim::HostId id : kServers) {
            require(sim::JoinHosts{id, {}});
        }
    }

private:
    static constexpr std::array<sim::HostId, 3> kServers{1, 2, 3};

    /// Serves /v1/status/leader and /v1/status/peers.
    struct Api final : io::StateMachine {
        Api(const ConsulSite& owner, sim::HostId id) : site(owner), server(id) {}

        void streamData(base::Instant, io::ExchangeId id, base::BytesView bytes) override {
            const bool asksForLeader = base::asText(bytes).contains("/status/leader");
            const std::string response =
                "HTTP/1.0 200 OK\r\n\r\n" +
                (asksForLeader ? site.quote(site.findLeaderOf(server)) : site.formatPeers());
            actions.emplace_back(io::SendOnStream{id, base::toBytes(std::string_view(response))});
            actions.emplace_back(io::CloseStream{id});
        }
        void takeActions(std::vector<io::Action>& out) override {
            out = std::exchange(actions, {});
        }
        std::optional<base::Instant> deadline() const override { return std::nullopt; }
        void datagram(base::Instant, const base::Endpoint&, base::BytesView) override {}
        void datagramFailed(base::Instant, const base::Endpoint&,
                            const io::NetworkError&) override {}
        void streamOpened(base::Instant, io::ExchangeId) override {}
        void streamAccepted(base::Instant, io::ExchangeId, const base::Endpoint&) override {}
        void streamEnded(base::Instant, io::ExchangeId) override {}
        void streamFailed(base::Instant, io::ExchangeId, const io::NetworkError&) override {}
        void resolved(base::Instant, io::ResolveId, std::span<const base::Endpoint>,
                      const base::LocalizedText&) override {}
        void expire(base::Instant) override {}

        const ConsulSite& site;
        sim::HostId server;
        sim::HostId port = sim::kNoHost;
        std::vector<io::Action> actions;
    };

    sim::Cluster& simulator() const { return m_network.simulator(); }
    void require(const sim::Fault& fault) {
        base::check(static_cast<bool>(m_network.apply(fault)));
    }
    void block(sim::HostId host) {
        for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
            require(sim::Block{{host}, transport});
        }
    }
    void replaceLeader(sim::HostId next) {
        m_formerLeader = std::exchange(m_leader, next);
        m_faultAt = simulator().now();
    }
    sim::HostId findLeader() const {
        const bool isElecting =
            m_leader != m_formerLeader && simulator().now() < m_faultAt + kElectionTime;
        return isElecting ? sim::kNoHost : m_leader;
    }
    sim::HostId findLeaderOf(sim::HostId server) const {
        if (simulator().now() < m_faultAt + kHeartbeatTimeout) {
            return m_formerLeader;
        }
        return server == m_minority ? sim::kNoHost : findLeader();
    }
    /// Returns the Raft address as a JSON string.
    std::string quote(sim::HostId server) const {
        if (server == sim::kNoHost) {
            return R"("")";
        }
        return '"' + base::Endpoint{simulator().addressOf(server).ip, 8300}.toString() + '"';
    }
    std::string formatPeers() const {
        return '[' + quote(1) + ',' + quote(2) + ',' + quote(3) + ']';
    }

    SimulatedCluster& m_network;
    std::deque<Api> m_apis;
    sim::HostId m_leader = kLeader;
    sim::HostId m_formerLeader = kLeader;
    sim::HostId m_minority = sim::kNoHost;
    base::Instant m_faultAt{};
};

}  // namespace swimscope::gui::test::agreement
