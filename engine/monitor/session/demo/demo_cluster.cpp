#include "engine/monitor/session/demo/demo_cluster.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <future>
#include <stdexcept>
#include <thread>
#include <utility>

#include "engine/common/net/shared_clock.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/session/demo/demo_host.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/demo/example_programs.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/swim/captions.h"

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
    if (state == DemoNode::State::Left) {
        return base::phrase("Demo: made {0} leave", node);
    }
    return base::phrase("Demo: added packet loss to {0}", node);
}

DemoCaption captionDemoFault(const std::string& node, DemoNode::State state) {
    if (state == DemoNode::State::Killed) {
        return {DemoCaption::Topic::Crash, swim::captions::describeKill(node)};
    }
    if (state == DemoNode::State::Frozen) {
        return {DemoCaption::Topic::Suspicion, swim::captions::describeFreeze(node)};
    }
    if (state == DemoNode::State::Left) {
        return {DemoCaption::Topic::Leave, swim::captions::describeLeave(node)};
    }
    return {DemoCaption::Topic::Loss, swim::captions::describeLoss(node, kDemoPacketLoss)};
}

struct DemoNetwork {
    DemoNetwork(const LiveSettings& liveSettings, wire::Security security)
        : settings(liveSettings),
          player(loop, DemoHost::makeNodeOptions(settings, kDemoIdentities.front().name),
                 std::move(security), std::bind_front(&DemoNetwork::listMembers, this)) {}

    base::Status startHosts();
    /// Starts the next of kDemoIdentities, without a join.
    base::Status addHost();
    /// Returns the demo nodes, and at most kMaxDemoGuests live members besides them.
    std::vector<NarratedNode> listMembers() const;
    bool isCutOff(const DemoHost& host) const {
        return isPartitioned && host.zone() == &kDemoZoneA;
    }
    void followStart(const DemoHost& host);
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
    const std::shared_ptr<net::SharedClock> clock = std::make_shared<net::SharedClock>();
    net::Loop loop{clock};
    DemoPlayer player;
    RelayPolicy relays;
    const std::shared_ptr<PeerTraffic> traffic = std::make_shared<PeerTraffic>();
    std::vector<std::unique_ptr<DemoHost>> hosts;
    bool isPartitioned = false;
    /// The subject of the captions after heal().
    std::string lastImpaired = kDemoIdentities.front().name;
    /// The session's local node, once the user has caused a fault in it.
    DemoNode localNode;
    std::thread thread;
};

base::Status DemoNetwork::addHost() {
    DemoHost::Config config{kDemoIdentities[hosts.size()],
                            settings,
                            std::bind_front(&DemoNetwork::findLink, this),
                            std::bind_front(&DemoNetwork::isGuest, this),
                            relays,
                            *traffic,
                            player,
                            /*sendsFirstBroadcast=*/hosts.empty()};
    hosts.push_back(std::make_unique<DemoHost>(loop, std::move(config)));
    base::Status status = startOnFreePort(*hosts.back());
    if (!status) {
        hosts.pop_back();
    }
    return status;
}

std::vector<NarratedNode> DemoNetwork::listMembers() const {
    std::vector<NarratedNode> members;
    for (const auto& host : hosts) {
        members.push_back({host->name(), host->address(), host->node(), /*isGuest=*/false,
                           host->isResponsive(), isCutOff(*host)});
    }
    for (const auto& host : hosts) {
        if (!host->isResponsive()) {
            continue;
        }
        for (const swim::Member& member : host->node()->members()) {
            const bool isLive =
                member.state == swim::State::Alive || member.state == swim::State::Suspect;
            const bool isNew = std::ranges::count(members, member.name(), &NarratedNode::name) == 0;
            if (isLive && isNew && members.size() < hosts.size() + kMaxDemoGuests) {
                const bool hasFault =
                    member.name() == localNode.name && localNode.state != DemoNode::State::Running;
                members.push_back({.name = std::string(member.name()),
                                   .address = member.identity->address(),
                                   .isGuest = true,
                                   .isResponsive = !hasFault,
                                   .isCutOff = isPartitioned});
            }
        }
    }
    return members;
}

void DemoNetwork::followStart(const DemoHost& host) {
    player.followNode(host.name(), DemoNarrator::Plot::Start,
                      {DemoCaption::Topic::Join, swim::captions::describeStart(host.name())});
}

base::Status DemoNetwork::startHosts() {
    while (hosts.size() < kInitialDemoNodes) {
        if (base::Status status = addHost(); !status) {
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
    player.followNode(lastImpaired, DemoNarrator::Plot::Repair,
                      {DemoCaption::Topic::Partition, swim::captions::describeHeal()});
    for (const auto& host : hosts) {
        if (host->state() < DemoNode::State::Killed) {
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
    std::shared_ptr<net::SharedClock> clock() const override { return m_network->clock; }
    DemoPlayback playback() const override;
    void setPlaying(bool isPlaying) override;
    void setSlowMotion(bool isSlowMotion) override;
    void step() override;
    void followMessage(DemoMessage message) override;
    void followLocalNode(const std::string& name, DemoNode::State state) override;
    bool isRelaying() const override;
    bool canStopRelaying() const override { return !usesSerfProtocol(m_network->settings.app); }
    void setRelaying(bool isEnabled) override;
    void expectDirectMessage(const std::string& node, const base::Bytes& payload) override;
    bool isPartitioned() const override;
    base::Status degrade(const std::string& name, DemoNode::State state) override;
    base::Status resume(const std::string& name) override;
    bool canAddNode() const override { return nodes().size() < kDemoIdentities.size(); }
    base::Status addNode() override;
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
            all.push_back(
                {host->name(), host->address(), host->state(), m_network->isCutOff(*host)});
        }
        return all;
    });
}

std::vector<ExampleProgram> LoopbackCluster::examplePrograms() const {
    return makeExamplePrograms(m_network->settings, joinAddress());
}

DemoPlayback LoopbackCluster::playback() const {
    return m_network->call([this] { return m_network->player.playback(); });
}

void LoopbackCluster::setPlaying(bool isPlaying) {
    m_network->call([this, isPlaying] { m_network->player.setPlaying(isPlaying); });
}

void LoopbackCluster::setSlowMotion(bool isSlowMotion) {
    m_network->call([this, isSlowMotion] { m_network->player.setSlowMotion(isSlowMotion); });
}

void LoopbackCluster::step() {
    m_network->call([this] { m_network->player.step(); });
}

void LoopbackCluster::followMessage(DemoMessage message) {
    m_network->call([&] {
        m_network->player.followMessage(std::move(message), m_network->relays.isEnabled());
    });
}

void LoopbackCluster::followLocalNode(const std::string& name, DemoNode::State state) {
    m_network->call([&] {
        const bool wasFrozen = m_network->localNode.state == DemoNode::State::Frozen;
        m_network->localNode.name = name;
        m_network->localNode.state = state;
        DemoPlayer& player = m_network->player;
        if (state != DemoNode::State::Running) {
            player.followNode(name, DemoNarrator::Plot::Fault, captionDemoFault(name, state));
        } else if (wasFrozen) {
            player.followNode(
                name, DemoNarrator::Plot::Repair,
                {DemoCaption::Topic::Suspicion, swim::captions::describeResume(name)});
        } else {
            player.followNode(name, DemoNarrator::Plot::Start,
                              {DemoCaption::Topic::Join, swim::captions::describeStart(name)});
        }
    });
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
        const bool isLeave = state == DemoNode::State::Left;
        if (state <= host.state() || (isLeave && !host.isResponsive())) {
            return base::Error{base::phrase(
                "Cannot apply the fault: {0} already has the same or a worse fault", host.name())};
        }
        host.setState(state);
        if (state < DemoNode::State::Killed) {
            m_network->lastImpaired = host.name();
        }
        m_network->player.followNode(
            host.name(), isLeave ? DemoNarrator::Plot::Leave : DemoNarrator::Plot::Fault,
            captionDemoFault(host.name(), state));
        m_network->traffic->addNotice(describeDemoFault(host.name(), state));
        return {};
    });
}

base::Status LoopbackCluster::resume(const std::string& name) {
    return m_network->changeHost(name, [this](DemoHost& host) -> base::Status {
        if (host.state() != DemoNode::State::Frozen) {
            return base::Error{
                base::phrase("Cannot resume {0}: the node is not frozen", host.name())};
        }
        m_network->player.followNode(
            host.name(), DemoNarrator::Plot::Repair,
            {DemoCaption::Topic::Suspicion, swim::captions::describeResume(host.name())});
        host.setState(DemoNode::State::Running);
        // memberlist never contacts a node again after it has reaped that node.
        m_network->joinPeers(host);
        m_network->traffic->addNotice(base::phrase("Demo: resumed {0}", host.name()));
        return {};
    });
}

base::Status LoopbackCluster::addNode() {
    return m_network->call([this]() -> base::Status {
        const auto& hosts = m_network->hosts;
        if (hosts.size() == kDemoIdentities.size()) {
            return base::Error{
                base::phrase("Cannot add a node: the demo is limited to {0} nodes", hosts.size())};
        }
        if (base::Status status = m_network->addHost(); !status) {
            return status;
        }
        DemoHost& added = *hosts.back();
        m_network->followStart(added);
        const auto seed = std::ranges::find_if(hosts, [&](const auto& host) {
            return host->isResponsive() && m_network->isCutOff(*host) == m_network->isCutOff(added);
        });
        if (seed->get() != &added) {
            added.join({(*seed)->address().toString()});
        }
        m_network->traffic->addNotice(base::phrase("Demo: added {0}", added.name()));
        return {};
    });
}

base::Status LoopbackCluster::restart(const std::string& name) {
    return m_network->changeHost(name, [this](DemoHost& host) -> base::Status {
        if (host.isResponsive()) {
            return base::Error{
                base::phrase("Cannot restart {0}: the node is still running", host.name())};
        }
        base::Status status = host.start(host.address());
        if (status) {
            m_network->followStart(host);
            m_network->joinPeers(host);
            m_network->traffic->addNotice(base::phrase("Demo: restarted {0}", host.name()));
        }
        return status;
    });
}

void LoopbackCluster::partition() {
    m_network->call([this] {
        m_network->isPartitioned = true;
        std::string& subject = m_network->lastImpaired;
        for (const auto& host : m_network->hosts) {
            if (host->isResponsive() && m_network->isCutOff(*host)) {
                subject = host->name();
            }
        }
        m_network->player.followNode(
            subject, DemoNarrator::Plot::Fault,
            {DemoCaption::Topic::Partition, swim::captions::describePartition(subject)});
    });
    m_network->traffic->addNotice(base::phrase("Demo: partitioned zone {0} from the rest",
                                               std::string_view(kDemoZoneA.name)));
}

void LoopbackCluster::heal() {
    m_network->call([this] { m_network->heal(); });
    m_network->traffic->addNotice(base::phrase("Demo: ended all faults"));
}

}  // namespace

base::Result<std::unique_ptr<DemoCluster>> DemoCluster::start(const LiveSettings& settings) {
    try {
        auto security = makeSecurity(settings.keys, settings.label);
        if (!security) {
            return security.error();
        }
        auto network = std::make_unique<DemoNetwork>(settings, *std::move(security));
        if (const base::Status status = network->startHosts(); !status) {
            return status.error();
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
