#pragma once

#include <QStringList>
#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/check.h"
#include "engine/common/base/random.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/cluster/run_listener.h"
#include "tests/gui/support/simulated_cluster.h"

namespace swimscope::gui::test::agreement {

using namespace std::chrono_literals;

template <typename Items>
auto pick(base::Random& random, const Items& items) {
    return *std::next(std::begin(items), static_cast<int>(random.nextBelow(std::size(items))));
}

/// Two simulated clusters, 0 and 1, with random faults. Both have nodes named web-1 and api-1. A
/// firewall separates the clusters, but Swimscope reaches both.
class ClusterPair final : private sim::RunListener {
public:
    /// A user message that a node has received.
    struct Receipt {
        int cluster = 0;
        std::string node;
        std::string address;
        std::string bytes;
    };

    ClusterPair(SimulatedCluster& network, std::uint64_t seed)
        : m_network(network), m_random(seed) {
        network.reset({.nodes = 3,
                       .seed = seed,
                       .timing = seed % 3 == 0 ? swim::Timing::Local : swim::Timing::Lan,
                       .isSerf = seed % 4 == 0});
        m_hosts = {{1, {}}, {2, {}}, {3, {}}};
        addHost(0, {"数据库-é"});
        addHost(0, {"<b>a&amp;b</b> \"%1\""});
        addHost(0, {"ip-10-20-30-40.gossip-workers.eu-central-1.compute.internal.example.com"});
        addHost(1, {"second web-1", /*duplicateNameOf=*/1});
        addHost(1, {"second api-1", /*duplicateNameOf=*/3});
        addHost(1, {"staging-db"});
        simulator().addListener(this);
        network.run(5s);
    }
    ~ClusterPair() override { simulator().removeListener(this); }

    /// Returns an address that has never belonged to the other cluster, if possible of a running
    /// node.
    std::string findSeed(int cluster) const {
        std::vector<sim::HostId> hosts = listHosts(cluster);
        std::erase_if(hosts, [this](sim::HostId id) { return m_hosts.at(id).hasMoved; });
        const auto running = std::ranges::find_if(hosts, [this](auto id) { return isRunning(id); });
        return simulator().addressOf(running == hosts.end() ? hosts.front() : *running).toString();
    }

    /// Returns the names of the nodes that `cluster` has or had.
    const std::vector<std::string>& listNames(int cluster) const { return m_names[cluster]; }

    /// Applies a fault or a repair to `cluster`, and returns its description.
    QString applyRandomFault(int cluster) {
        if (const auto stopped = findReusableHost(cluster); stopped && m_random.nextBelow(2) == 0) {
            return reuseAddress(*stopped);
        }
        const sim::HostId host = pick(m_random, listHosts(cluster));
        const sim::HostId other = pick(m_random, listHosts(cluster));
        const QString name = QString::fromStdString(nameOf(host));
        // The simulator rejects a fault that does not fit the state of its host.
        const auto apply = [&](const sim::Fault& fault, const QString& description) {
            return description + (m_network.apply(fault) ? "" : " (rejected)");
        };
        switch (m_random.nextBelow(11)) {
            case 0:
                m_hosts[host].pausedAt = now();
                return apply(sim::Pause{host}, "pause " + name);
            case 1:
                return apply(sim::LeaveGracefully{host}, "leave " + name);
            case 2:
                return apply(sim::SetLoss{{host}, 0.4}, "packet loss at " + name);
            case 3:
                m_hosts[host].pausedAt.reset();
                return apply(sim::Stall{host, 3s, 6s}, "stall " + name);
            case 4:
                restart({host, /*newAddress=*/true});
                return "restart at a new address " + name;
            case 5:
                m_hosts[host].isSeparated = m_hosts[other].isSeparated = true;
                updateFirewall();
                return "separate " + name + " and " + QString::fromStdString(nameOf(other));
            case 6:
                return apply(sim::BroadcastText{host, base::toBytes(std::string_view("<i>news"))},
                             "broadcast from " + name);
            case 7:
                repair(cluster);
                return "repair everything";
            default:
                return apply(sim::Kill{host}, "kill " + name);
        }
    }

    /// Returns the time since which each node of `cluster` has been killed or paused, without
    /// having left.
    std::map<std::string, base::Instant> listFailures(int cluster) const {
        std::map<std::string, base::Instant> failures;
        for (const sim::HostId id : listHosts(cluster)) {
            const sim::ActualHostState& truth = simulator().truth().host(id);
            if (truth.leaving) {
                continue;
            }
            if (!truth.running) {
                failures[nameOf(id)] = truth.diedAt;
            } else if (truth.paused && m_hosts.at(id).pausedAt) {
                failures[nameOf(id)] = *m_hosts.at(id).pausedAt;
            }
        }
        return failures;
    }

    /// Returns true if a member list in `cluster` has a node with this name.
    bool isListed(int cluster, const std::string& name) const {
        return std::ranges::any_of(listHosts(cluster), [&](sim::HostId id) {
            return isRunning(id) && simulator().node(id)->find(name);
        });
    }

    std::vector<Receipt> takeReceipts() { return std::exchange(m_receipts, {}); }
    base::Instant now() const { return simulator().now(); }

private:
    struct Host {
        int cluster = 0;
        bool isSeparated = false;
        bool hasMoved = false;
        std::optional<base::Instant> pausedAt{};
    };

    sim::Cluster& simulator() const { return m_network.simulator(); }
    void require(const sim::Fault& fault) {
        base::check(static_cast<bool>(m_network.apply(fault)));
    }
    bool isRunning(sim::HostId id) const { return simulator().host(id).isRunning(); }
    std::string nameOf(sim::HostId id) const {
        const sim::HostConfig& config = simulator().host(id).config();
        return config.nodeName.empty() ? config.name : config.nodeName;
    }
    std::vector<sim::HostId> listHosts(int cluster) const {
        std::vector<sim::HostId> ids;
        for (const auto& [id, host] : m_hosts) {
            if (host.cluster == cluster) {
                ids.push_back(id);
            }
        }
        return ids;
    }

    void updateFirewall() {
        sim::Partition partition{{{}, {}, {}, {}}};
        for (const auto& [id, host] : m_hosts) {
            partition.groups[2u * (host.cluster == 1) + host.isSeparated].push_back(id);
        }
        require(partition);
    }
    /// The simulator's own join uses a random seed, which can be behind the firewall.
    void join(sim::HostId id) {
        std::vector<sim::HostId> seeds = listHosts(m_hosts[id].cluster);
        std::erase_if(seeds, [&](sim::HostId seed) { return seed == id || !isRunning(seed); });
        if (!seeds.empty()) {
            require(sim::JoinHosts{id, seeds});
        }
    }
    void addHost(int cluster, const sim::AddHost& fault) {
        // The firewall blocks the first join, because the new host is in no group.
        updateFirewall();
        require(fault);
        m_network.run(100ms);
        const sim::HostId id = simulator().find(fault.name);
        m_hosts[id] = {.cluster = cluster};
        m_names[cluster].push_back(nameOf(id));
        updateFirewall();
        join(id);
    }
    void restart(const sim::Restart& fault) {
        require(fault);
        join(fault.host);
    }
    void repair(int cluster) {
        for (const sim::HostId id : listHosts(cluster)) {
            m_hosts[id].isSeparated = false;
        }
        updateFirewall();
        for (const sim::HostId id : listHosts(cluster)) {
            require(sim::SetLoss{{id}, 0});
            static_cast<void>(m_network.apply(sim::Stall{id}));
            static_cast<void>(m_network.apply(sim::Resume{id}));
            if (!isRunning(id)) {
                require(sim::Restart{id});
            }
        }
        for (const sim::HostId id : listHosts(cluster)) {
            join(id);
        }
    }
    /// Returns a host that stopped a while ago. Swimscope cannot detect an immediate reuse of an
    /// address, because a user message does not name its recipient.
    std::optional<sim::HostId> findReusableHost(int cluster) const {
        constexpr base::Duration kReuseDelay = 60s;
        const std::vector<sim::HostId> hosts = listHosts(cluster);
        const auto stopped = std::ranges::find_if(hosts, [&](sim::HostId id) {
            return !isRunning(id) && now() > simulator().truth().host(id).diedAt + kReuseDelay;
        });
        const auto seedCount =
            std::ranges::count_if(hosts, [this](auto id) { return !m_hosts.at(id).hasMoved; });
        return stopped != hosts.end() && seedCount > 1 ? std::optional(*stopped) : std::nullopt;
    }
    /// Starts a node of the other cluster on a stopped host.
    QString reuseAddress(sim::HostId stopped) {
        const std::string previous = nameOf(stopped);
        const int destination = 1 - m_hosts[stopped].cluster;
        const bool isNameTaken = std::ranges::count(m_names[destination], previous) > 0;
        const bool keepsName = !isNameTaken && m_random.nextBelow(2) == 0;
        const std::string name = keepsName ? previous : "moved-" + std::to_string(++m_moveCount);
        m_hosts[stopped] = {.cluster = destination, .hasMoved = true};
        m_names[destination].push_back(name);
        updateFirewall();
        restart({.host = stopped, .nodeName = name});
        return QString::fromStdString("reuse the address of " + previous + " for " + name);
    }

    void onEvent(const sim::HostEvent& event) override {
        const auto* message = std::get_if<swim::MessageReceived>(&event.event);
        if (message && m_hosts.contains(event.observer)) {
            m_receipts.push_back({m_hosts[event.observer].cluster,
                                  nameOf(event.observer),
                                  simulator().addressOf(event.observer).toString(),
                                  {message->bytes.begin(), message->bytes.end()}});
        }
    }

    SimulatedCluster& m_network;
    base::Random m_random;
    std::map<sim::HostId, Host> m_hosts;
    std::vector<std::string> m_names[2] = {{"web-1", "web-2", "api-1"}, {}};
    std::vector<Receipt> m_receipts;
    int m_moveCount = 0;
};

}  // namespace swimscope::gui::test::agreement
