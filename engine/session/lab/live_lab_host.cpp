#include "engine/session/lab/live_lab_host.h"

#include <utility>

#include "engine/session/entropy.h"

namespace swimscope::session {

struct LiveHost::Process {
    Process(LiveHost& host, swim::Options options, apps::AppOptions appOptions,
            std::unique_ptr<net::Sockets> sockets)
        : appNode(std::move(options), host.m_config.secrets.toWireSecurity(),
                  apps::makeAppProtocol(host.m_config.app, std::move(appOptions)), randomSeed()),
          gate(host.m_network.makeGate(host.m_id, host.m_processingDelay)),
          gated(appNode, *gate),
          driver(host.m_loop, std::move(sockets), gated,
                 [&host](base::Instant now) { host.drainEvents(now); }) {}

    apps::AppNode appNode;
    std::unique_ptr<net::TrafficGate> gate;
    net::GatedStateMachine gated;
    net::Driver driver;
};

LiveHost::LiveHost(net::Loop& loop, LiveNetwork& network, sim::HostId id, LiveHostConfig config,
                   EventHandler onEvent)
    : m_loop(loop),
      m_network(network),
      m_id(id),
      m_config(std::move(config)),
      m_onEvent(std::move(onEvent)) {}

LiveHost::~LiveHost() = default;

base::Status LiveHost::bind(const base::Endpoint& endpoint) {
    if (endpoint == m_address) {
        m_portHolder.reset();
    }
    auto sockets = net::Sockets::bind(m_loop, endpoint);
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    m_sockets = *std::move(sockets);
    m_address = m_sockets->localEndpoint();
    m_portHolder.reset();
    return {};
}

void LiveHost::start() {
    ++m_generation;
    swim::Options options = m_config.options;
    options.name = m_config.name;
    options.advertise = m_address;
    options.bindPort = m_address.port;
    apps::AppOptions appOptions;
    appOptions.nodeName = m_config.name;
    if (m_config.meta.empty()) {
        appOptions.tags = m_config.tags;
    } else {
        appOptions.meta = m_config.meta;
    }
    appOptions.retransmitMult = options.retransmitMult;
    appOptions.seed = randomSeed();
    m_process = std::make_unique<Process>(*this, std::move(options), std::move(appOptions),
                                          std::move(m_sockets));
    m_process->appNode.start(m_loop.now());
    m_process->gated.setCurrentTime(m_loop.now());
    m_process->driver.start();
}

void LiveHost::kill() {
    m_sockets.reset();
    m_process.reset();
    m_portHolder = std::make_unique<net::PortHolder>(m_loop, m_address);
}

const swim::Node& LiveHost::node() const {
    return std::as_const(m_process->appNode).node();
}

apps::AppNode& LiveHost::appNode() {
    return m_process->appNode;
}

void LiveHost::submitCommand(swim::CommandId id, swim::Command command) {
    m_process->gated.setCurrentTime(m_loop.now());
    m_process->appNode.submitCommand(m_loop.now(), id, std::move(command));
    flush();
}

void LiveHost::setPaused(bool paused) {
    m_process->gated.setPaused(m_loop.now(), paused);
    flush();
}

bool LiveHost::isPaused() const {
    return m_process != nullptr && m_process->gated.paused();
}

void LiveHost::setBlocked(bool blocked) {
    m_process->gated.setBlocked(m_loop.now(), blocked);
    flush();
}

bool LiveHost::isBlocked() const {
    return m_process != nullptr && m_process->gated.blocked();
}

void LiveHost::setProcessingDelay(const sim::Latency& delay) {
    m_processingDelay = delay;
    if (m_process != nullptr && !isSlow()) {
        m_process->gated.clearInputDelay(m_loop.now());
        flush();
    }
}

bool LiveHost::dropMessage(std::uint64_t serial) {
    const bool found = m_process != nullptr && m_process->gated.dropDelayedPacket(serial);
    if (found) {
        flush();
    }
    return found;
}

bool LiveHost::delayMessage(std::uint64_t serial, base::Duration by) {
    const bool found = m_process != nullptr && m_process->gated.postponeDelayedPacket(serial, by);
    if (found) {
        flush();
    }
    return found;
}

bool LiveHost::hasOutboundConnection(const base::Endpoint& from) const {
    return m_process != nullptr && m_process->driver.hasOutboundStream(from);
}

bool LiveHost::isFlushed() const {
    return m_process == nullptr || m_process->driver.isIdle();
}

std::uint64_t LiveHost::datagramsLost() const {
    return m_process == nullptr
               ? 0
               : m_process->driver.droppedPackets() + m_process->gated.overflowCount();
}

void LiveHost::flush() {
    m_process->gated.setCurrentTime(m_loop.now());
    m_process->driver.flush();
}

void LiveHost::drainEvents(base::Instant now) {
    m_process->appNode.takeEvents(m_events);
    for (apps::AppNode::AnyEvent& event : m_events) {
        m_onEvent(now, std::move(event));
    }
    m_events.clear();
}

}  // namespace swimscope::session
