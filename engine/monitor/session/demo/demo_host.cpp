#include "engine/monitor/session/demo/demo_host.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "engine/common/net/driver.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/demo/demo_messenger.h"
#include "engine/monitor/session/demo/demo_protocol.h"
#include "engine/monitor/session/host/entropy.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

namespace {

constexpr swim::CommandId kDemoJoinId = 1;
constexpr swim::CommandId kDemoLeaveId = 2;
/// With memberlist's default of 4, about one broadcast in a hundred would miss a node.
constexpr std::uint32_t kDemoRetransmitMult = 8;
/// Exceeds the delay of every link, so that the last packets of a leave are sent.
constexpr base::Duration kDemoExitDelay = std::chrono::milliseconds(50);
constexpr std::string_view kFirstDemoBroadcast = R"({"deployed":"web","version":"2.4.1"})";

}  // namespace

/// Everything that a kill destroys.
struct DemoHost::Process {
    Process(DemoHost& host, std::unique_ptr<app_protocols::AppNode> appNode,
            std::unique_ptr<net::Sockets> sockets)
        : node(std::move(appNode)),
          messenger(*node, host.m_config.relays, [&host] { return host.m_loop.wallTime(); }),
          faults(*node,
                 {[&host] { return host.m_loop.now(); },
                  [&host](const base::Endpoint& to) { return host.m_config.findLink(host, to); },
                  std::bind_front(&DemoHost::recordSent, &host),
                  std::bind_front(&DemoHost::recordReceived, &host)},
                 randomSeed()),
          driver(host.m_loop, std::move(sockets), faults,
                 [&host](base::Instant) { host.drainEvents(); }),
          exitTimer(host.m_loop) {}

    const std::unique_ptr<app_protocols::AppNode> node;
    DemoMessenger messenger;
    FaultInjector faults;
    net::Driver driver;
    net::TimerSet exitTimer;
    int pendingJoins = 0;
};

DemoHost::DemoHost(net::Loop& loop, Config config) : m_loop(loop), m_config(std::move(config)) {}

DemoHost::~DemoHost() = default;

DemoNode::State DemoHost::state() const {
    return m_state;
}

const swim::Node* DemoHost::node() const {
    return m_process ? &m_process->node->node() : nullptr;
}

bool DemoHost::listsNodeAt(const base::Endpoint& address) const {
    const auto hasAddress = [&address](const swim::Member& member) {
        return member.identity->address().isSameAddress(address);
    };
    return m_process && std::ranges::any_of(m_process->node->node().members(), hasAddress);
}

base::Status DemoHost::start(base::Endpoint address) {
    m_process.reset();
    m_portHolder.reset();
    m_state = DemoNode::State::Killed;
    auto sockets = net::Sockets::bind(m_loop, address);
    if (!sockets) {
        return sockets.error();
    }
    m_address = (*sockets)->localEndpoint();
    ++m_startCount;
    auto node = makeNode();
    if (!node) {
        return node.error();
    }
    m_state = DemoNode::State::Running;
    m_process = std::make_unique<Process>(*this, *std::move(node), *std::move(sockets));
    m_process->node->enableRawMessages();
    m_process->node->start(m_loop.now());
    m_process->driver.start();
    return {};
}

swim::Options DemoHost::makeNodeOptions(const LiveSettings& settings, const std::string& name) {
    LiveSettings nodeSettings;
    nodeSettings.source = DemoSource{};
    nodeSettings.name = name;
    nodeSettings.timing = settings.timing.value_or(swim::Timing::Lan);
    swim::Options options = *makeOptions(nodeSettings);
    options.retransmitMult = kDemoRetransmitMult;
    return options;
}

base::Result<std::unique_ptr<app_protocols::AppNode>> DemoHost::makeNode() const {
    const LiveSettings& settings = m_config.settings;
    auto security = makeSecurity(settings.keys, settings.label);
    if (!security) {
        return security.error();
    }
    swim::Options options = makeNodeOptions(settings, name());
    options.advertise = m_address;
    options.bindPort = m_address.port;

    app_protocols::AppOptions appOptions;
    appOptions.nodeName = name();
    appOptions.tags = m_config.identity.tags();
    appOptions.retransmitMult = options.retransmitMult;
    appOptions.seed = randomSeed();
    std::unique_ptr<app_protocols::AppProtocol> protocol;
    if (usesSerfProtocol(settings.app)) {
        protocol =
            diagnosis::knownProducts().find(settings.app).makeProtocol(std::move(appOptions));
    } else {
        protocol = std::make_unique<DemoProtocol>(appOptions, m_startCount, m_config.relays);
    }
    return std::make_unique<app_protocols::AppNode>(std::move(options), *std::move(security),
                                                    std::move(protocol), randomSeed());
}

void DemoHost::setState(DemoNode::State state) {
    m_state = state;
    if (state == DemoNode::State::Killed) {
        stop();
        return;
    }
    if (state == DemoNode::State::Left) {
        m_process->node->submitCommand(m_loop.now(), kDemoLeaveId, swim::Leave{});
    } else if (state == DemoNode::State::Frozen) {
        m_process->faults.freeze();
    } else {
        m_process->faults.resume(m_loop.now());
    }
    m_process->driver.flush();
}

void DemoHost::stop() {
    m_process.reset();
    m_portHolder = std::make_unique<net::PortHolder>(m_loop, m_address);
}

void DemoHost::join(std::vector<std::string> seeds) {
    ++m_process->pendingJoins;
    m_process->node->submitCommand(m_loop.now(), kDemoJoinId, swim::Join{std::move(seeds)});
    m_process->driver.flush();
}

bool DemoHost::hasJoined() const {
    return m_process->pendingJoins == 0 && m_process->node->node().liveCount() >= kInitialDemoNodes;
}

void DemoHost::recordSent(const base::Endpoint& to, base::BytesView bytes) {
    m_config.traffic.add(m_address, {to.ip.unmapped(), to.port}, bytes, m_loop.wallTime());
    m_config.player.handlePacket(m_address, to, bytes);
}

void DemoHost::recordReceived(const base::Endpoint& from, base::BytesView bytes) {
    // A demo node has already recorded the packet as sent.
    if (m_config.isGuest(from)) {
        m_config.traffic.add(from, m_address, bytes, m_loop.wallTime());
        m_config.player.handlePacket(from, m_address, bytes);
    }
}

void DemoHost::drainEvents() {
    std::vector<app_protocols::AppNode::AnyEvent> events;
    m_process->node->takeEvents(events);
    for (const app_protocols::AppNode::AnyEvent& event : events) {
        if (const auto* message = std::get_if<app_protocols::AppNode::RawMessage>(&event)) {
            m_config.player.handleMessage(name(), message->received.bytes);
            m_process->messenger.handleMessage(m_loop.now(), *message,
                                               m_config.isGuest(message->received.from));
        } else if (const auto* nodeEvent = std::get_if<swim::Event>(&event)) {
            handleNodeEvent(*nodeEvent);
        }
    }
}

void DemoHost::handleNodeEvent(const swim::Event& event) {
    m_config.player.handleEvent(name(), event);
    const auto* result = std::get_if<swim::CommandResult>(&event);
    if (result && result->id == kDemoLeaveId && result->final) {
        m_process->exitTimer.after(kDemoExitDelay, [this] { stop(); });
    }
    if (result && result->id == kDemoJoinId && result->final) {
        --m_process->pendingJoins;
    }
    const auto* joined = std::get_if<swim::NodeJoined>(&event);
    const bool isGuest =
        joined && !hasDemoIdentity(joined->member.name(), joined->member.identity->meta());
    if (isGuest && m_config.sendsFirstBroadcast) {
        m_config.sendsFirstBroadcast = false;
        m_process->messenger.broadcast(m_loop.now(), "deploy", base::asBytes(kFirstDemoBroadcast));
    }
}

}  // namespace swimscope::session
