#include "engine/session/demo/demo_cluster.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <future>
#include <stdexcept>
#include <thread>
#include <utility>

#include "engine/platform/process.h"
#include "engine/session/demo/demo_host.h"
#include "engine/session/demo/demo_identity.h"
#include "engine/session/demo/example_programs.h"
#include "engine/session/limits.h"
#include "engine/session/settings/settings.h"

namespace swimscope::session {

namespace {

/// High enough for one ping series to prove the loss, and too low to resemble an outage.
constexpr double kDemoPacketLoss = 0.35;
constexpr base::Duration kDemoPollInterval = std::chrono::seconds(1);
/// Pings per second. The poller still spaces the pings to each node.
constexpr double kDemoPingRate = 10;
/// Indirect probes per second and node. At the default rate, the link tests delay the join.
constexpr double kDemoProbeRate = 10;

base::Status startOnFreePort(DemoHost& host) {
    const base::IpAddress loopback = base::IpAddress::v4(127, 0, 0, 1);
    for (int i = 0; i < kDemoPortCount; ++i) {
        if (host.start({loopback, static_cast<std::uint16_t>(kFirstDemoPort + i)})) {
            return {};
        }
    }
    return host.start({loopback, 0});
}

base::Phrase describeDemoFault(const std::string& node, DemoNode::State state) {
    if (state == DemoNode::State::Killed) {
        return base::phrase("Demo: killed {0}", node);
    }
    if (state == DemoNode::State::Frozen) {
        return base::phrase("Demo: froze {0}", node);
    }
    return base::phrase("Demo: added packet loss to {0}", node);
}

struct DemoNetwork {
    explicit DemoNetwork(const LiveSettings& liveSettings) : settings(liveSettings) {}

    base::Status startHosts();
    DemoHost* findHost(std::string_view name) const;
    /// Joins each responsive peer directly, so that the result does not depend on gossip.
    void joinPeers(DemoHost& host) const;
    LinkConditions findLink(const DemoHost& from, const base::Endpoint& to) const;
    bool isGuest(const base::Endpoint& address) const;
    void heal();

    /// Runs `work` on the cluster's thread and returns its result.
    template <typename Work>
    auto call(Work work) {
        const auto task = std::make_shared<std::packaged_task<decltype(work())()>>(std::move(work));
        auto result = task->get_future();
        loop.post([task] { (*task)(); });
        return result.get();
    }
    /// Calls `change` with the named host on the cluster's thread.
    base::Status changeHost(const std::string& name,
                            const std::function<base::Status(DemoHost&)>& change) {
        return call([&]() -> base::Status {
            DemoHost* host = findHost(name);
            if (host == nullptr) {
                return base::Error{base::phrase("The demo cluster has no node named {0}", name)};
            }
            return change(*host);
        });
    }

    const LiveSettings settings;
    net::Loop loop;
    RelayPolicy relays;
    const std::shared_ptr<PeerTraffic> traffic = std::make_shared<PeerTraffic>();
    std::vector<std::unique_ptr<DemoHost>> hosts;
    bool isPartitioned = false;
    std::thread thread;
};

base::Status DemoNetwork::startHosts() {
    for (const DemoIdentity& identity : kDemoIdentities) {
        DemoHost::Config config{identity,
                                settings,
                                std::bind_front(&DemoNetwork::findLink, this),
                                std::bind_front(&DemoNetwork::isGuest, this),
                                relays,
                                *traffic,
                                /*sendsFirstBroadcast=*/hosts.empty()};
        hosts.push_back(std::make_unique<DemoHost>(loop, std::move(config)));
        if (base::Status status = startOnFreePort(*hosts.back()); !status) {
            return status;
        }
        joinPeers(*hosts.back());
    }
    // If nodes joined after a session's first poll, the diagnosis would report a merge.
    const auto isFormed = [this] { return std::ranges::all_of(hosts, &DemoHost::hasJoined); };
    loop.runUntil(isFormed, kDemoStartTimeout);
    if (!isFormed()) {
        return base::Error{base::phrase("Cannot start the demo cluster: the nodes did not join")};
    }
    return {};
}

DemoHost* DemoNetwork::findHost(std::string_view name) const {
    for (const auto& host : hosts) {
        if (host->name() == name) {
            return host.get();
        }
    }
    return nullptr;
}

void DemoNetwork::joinPeers(DemoHost& host) const {
    std::vector<std::string> seeds;
    for (const auto& peer : hosts) {
        if (peer.get() != &host && peer->isResponsive()) {
            seeds.push_back(peer->address().toString());
        }
    }
    if (!seeds.empty()) {
        host.join(std::move(seeds));
    }
}

LinkConditions DemoNetwork::findLink(const DemoHost& from, const base::Endpoint& to) const {
    LinkConditions link;
    if (from.state() == DemoNode::State::Lossy) {
        link.loss = kDemoPacketLoss;
    }
    const auto peer = std::ranges::find_if(
        hosts, [&to](const auto& host) { return host->address().isSameAddress(to); });
    if (peer == hosts.end()) {
        // Another program does not delay its packets, so this direction has the whole RTT.
        link.delay = from.zone()->rtt;
        // A node that reached both sides would relay their probes and so prevent every suspicion.
        // The poller is not a node, and keeps its links.
        link.isCut =
            isPartitioned && from.zone() != &kDemoZoneA &&
            std::ranges::any_of(hosts, [&to](const auto& host) { return host->listsNodeAt(to); });
        return link;
    }
    const DemoZone* peerZone = (*peer)->zone();
    link.delay = std::chrono::abs(from.zone()->rtt - peerZone->rtt) / 2;
    link.isCut = isPartitioned && (from.zone() == &kDemoZoneA) != (peerZone == &kDemoZoneA);
    return link;
}

bool DemoNetwork::isGuest(const base::Endpoint& address) const {
    return std::ranges::none_of(
        hosts, [&address](const auto& host) { return host->address().isSameAddress(address); });
}

void DemoNetwork::heal() {
    isPartitioned = false;
    for (const auto& host : hosts) {
        if (host->state() != DemoNode::State::Killed) {
            host->setState(DemoNode::State::Running);
            // memberlist never contacts a node again after it has reaped that node.
            joinPeers(*host);
        }
    }
}

class LoopbackCluster final : public DemoCluster {
public:
    explicit LoopbackCluster(std::unique_ptr<DemoNetwork> network)
        : m_network(std::move(network)) {}
    ~LoopbackCluster() override;

    std::vector<DemoNode> nodes() const override;
    std::vector<ExampleProgram> examplePrograms() const override;
    std::shared_ptr<PeerTraffic> traffic() const override { return m_network->traffic; }
    bool isRelaying() const override;
    bool canStopRelaying() const override { return !usesSerfProtocol(m_network->settings.app); }
    void setRelaying(bool isEnabled) override;
    void expectDirectMessage(const std::string& node, const base::Bytes& payload) override;
    bool isPartitioned() const override;
    base::Status degrade(const std::string& name, DemoNode::State state) override;
    base::Status restart(const std::string& name) override;
    void partition() override;
    void heal() override;

private:
    const std::unique_ptr<DemoNetwork> m_network;
};

LoopbackCluster::~LoopbackCluster() {
    m_network->loop.stop();
    m_network->thread.join();
}

std::vector<DemoNode> LoopbackCluster::nodes() const {
    return m_network->call([this] {
        std::vector<DemoNode> all;
        for (const auto& host : m_network->hosts) {
            const bool isCutOff = m_network->isPartitioned && host->zone() == &kDemoZoneA;
            all.push_back({host->name(), host->address(), host->state(), isCutOff});
        }
        return all;
    });
}

std::vector<ExampleProgram> LoopbackCluster::examplePrograms() const {
    return makeExamplePrograms(m_network->settings, joinAddress());
}

bool LoopbackCluster::isRelaying() const {
    return m_network->call([this] { return m_network->relays.isEnabled(); });
}

void LoopbackCluster::setRelaying(bool isEnabled) {
    m_network->call([this, isEnabled] { m_network->relays.setEnabled(isEnabled); });
}

void LoopbackCluster::expectDirectMessage(const std::string& node, const base::Bytes& payload) {
    m_network->call(
        [&] { m_network->relays.expectDirectMessage(m_network->loop.now(), node, payload); });
}

bool LoopbackCluster::isPartitioned() const {
    return m_network->call([this] { return m_network->isPartitioned; });
}

base::Status LoopbackCluster::degrade(const std::string& name, DemoNode::State state) {
    return m_network->changeHost(name, [this, state](DemoHost& host) -> base::Status {
        if (state <= host.state()) {
            return base::Error{base::phrase(
                "Cannot apply the fault: {0} already has the same or a worse fault", host.name())};
        }
        host.setState(state);
        m_network->traffic->addNotice(describeDemoFault(host.name(), state));
        return {};
    });
}

base::Status LoopbackCluster::restart(const std::string& name) {
    return m_network->changeHost(name, [this](DemoHost& host) -> base::Status {
        if (host.isResponsive()) {
            return base::Error{
                base::phrase("Cannot restart {0}: the node is still running", host.name())};
        }
        if (host.state() == DemoNode::State::Frozen) {
            host.setState(DemoNode::State::Killed);
        }
        base::Status status = host.start(host.address());
        if (status) {
            m_network->joinPeers(host);
            m_network->traffic->addNotice(base::phrase("Demo: restarted {0}", host.name()));
        }
        return status;
    });
}

void LoopbackCluster::partition() {
    m_network->call([this] { m_network->isPartitioned = true; });
    m_network->traffic->addNotice(
        base::phrase("Demo: cut the links of zone {0}", std::string_view(kDemoZoneA.name)));
}

void LoopbackCluster::heal() {
    m_network->call([this] { m_network->heal(); });
    m_network->traffic->addNotice(base::phrase("Demo: ended all faults"));
}

}  // namespace

base::Result<std::unique_ptr<DemoCluster>> DemoCluster::start(const LiveSettings& settings) {
    try {
        auto network = std::make_unique<DemoNetwork>(settings);
        if (const base::Status status = network->startHosts(); !status) {
            return status.failure();
        }
        network->thread =
            platform::startThreadWithoutSignals([loop = &network->loop] { loop->run(); });
        return std::unique_ptr<DemoCluster>(std::make_unique<LoopbackCluster>(std::move(network)));
    } catch (const std::runtime_error& error) {
        return base::Error{
            base::phrase("Cannot start the demo cluster: {0}", std::string(error.what()))};
    }
}

LiveSettings DemoCluster::sessionSettings(LiveSettings settings) const {
    settings.source = DemoSource{};
    settings.timing = settings.timing.value_or(swim::Timing::Lan);
    if (settings.pollInterval == LiveSettings().pollInterval) {
        settings.pollInterval = kDemoPollInterval;
    }
    if (settings.pingRate == 0) {
        settings.pingRate = kDemoPingRate;
    }
    if (settings.probeRate == 0) {
        settings.probeRate = kDemoProbeRate;
    }
    settings.seeds.clear();
    for (const DemoNode& node : nodes()) {
        settings.seeds.push_back(node.address.toString());
    }
    if (settings.bind.empty()) {
        settings.bind = "127.0.0.1:0";
    }
    return settings;
}

base::Endpoint DemoCluster::joinAddress() const {
    const std::vector<DemoNode> all = nodes();
    const auto running = std::ranges::find(all, DemoNode::State::Running, &DemoNode::state);
    return running != all.end() ? running->address : all.front().address;
}

}  // namespace swimscope::session
