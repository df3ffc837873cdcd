#include "engine/session/demo/demo_host.h"

#include <chrono>
#include <utility>

#include "engine/products/products.h"
#include "engine/session/entropy.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

constexpr swim::CommandId kDemoJoinId = 1;
constexpr swim::CommandId kDemoReplyId = 2;

}  // namespace

DemoHost::DemoHost(net::Loop& loop, Config config, MessageHandler onMessage)
    : m_loop(loop), m_config(std::move(config)), m_onMessage(std::move(onMessage)) {}

DemoNode::State DemoHost::state() const {
    if (isRunning()) {
        return DemoNode::State::Running;
    }
    return m_node ? DemoNode::State::Isolated : DemoNode::State::Killed;
}

std::vector<swim::Member> DemoHost::members() const {
    return std::as_const(*m_node).node().members();
}

base::Status DemoHost::listen(base::Endpoint address) {
    m_portHolder.reset();
    auto sockets = net::Sockets::bind(m_loop, address);
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    m_address = (*sockets)->localEndpoint();
    if (!m_node) {
        if (base::Status status = startNode(); !status) {
            return status;
        }
    }
    m_driver = std::make_unique<net::Driver>(m_loop, *std::move(sockets), *m_node,
                                             [this](base::Instant) { drainEvents(); });
    m_driver->start();
    return {};
}

base::Status DemoHost::startNode() {
    auto security = makeSecurity(m_config.settings.keys, m_config.settings.label);
    if (!security) {
        return base::Error{security.error()};
    }
    swim::Options options = m_config.options;
    options.advertise = m_address;
    options.bindPort = m_address.port;
    app_protocols::AppOptions appOptions;
    appOptions.nodeName = name();
    appOptions.tags = m_config.tags;
    appOptions.retransmitMult = options.retransmitMult;
    appOptions.seed = randomSeed();
    m_node = std::make_unique<app_protocols::AppNode>(
        std::move(options), *std::move(security),
        products::all().find(m_config.settings.app).makeProtocol(std::move(appOptions)),
        randomSeed());
    m_node->start(m_loop.now());
    return {};
}

void DemoHost::kill() {
    m_driver.reset();
    m_node.reset();
    m_pendingJoins = 0;
    m_portHolder.reset();
    m_portHolder =
        std::make_unique<net::PortHolder>(m_loop, m_address, net::PortHolder::Traffic::Refused);
}

void DemoHost::isolate() {
    m_driver.reset();
    m_portHolder =
        std::make_unique<net::PortHolder>(m_loop, m_address, net::PortHolder::Traffic::Dropped);
}

void DemoHost::join(std::vector<std::string> seeds) {
    ++m_pendingJoins;
    submit(kDemoJoinId, swim::Join{std::move(seeds)});
}

void DemoHost::reply(const base::Endpoint& to, base::Bytes text, bool hasEnvelope) {
    // The source port of a packet identifies the node. Over TCP, only an envelope does.
    if (!hasEnvelope && text.size() <= std::as_const(*m_node).node().payloadLimits().bestEffort) {
        submit(kDemoReplyId, swim::SendToAddress{to, std::move(text)});
        return;
    }
    auto bytes =
        m_node->protocol().wrapMessage(text, "text/plain", std::chrono::system_clock::now());
    if (bytes) {
        submit(kDemoReplyId, swim::SendReliable{{}, *std::move(bytes), to});
    }
}

void DemoHost::submit(swim::CommandId id, swim::Command command) {
    m_node->submitCommand(m_loop.now(), id, std::move(command));
    m_driver->flush();
}

void DemoHost::drainEvents() {
    std::vector<app_protocols::AppNode::AnyEvent> events;
    m_node->takeEvents(events);
    for (app_protocols::AppNode::AnyEvent& event : events) {
        auto* message =
            std::get_if<app_protocols::AppMessage>(std::get_if<app_protocols::AppEvent>(&event));
        const auto* result = std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&event));
        if (message != nullptr) {
            m_onMessage(std::move(*message));
        } else if (result != nullptr && result->id == kDemoJoinId && result->final) {
            --m_pendingJoins;
        }
    }
}

}  // namespace swimscope::session
