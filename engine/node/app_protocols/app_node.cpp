#include "engine/node/app_protocols/app_node.h"

#include <algorithm>

namespace swimscope::app_protocols {

namespace {

/// Command ID used for all commands that the application protocol issues. The results of these
/// commands are not emitted.
constexpr swim::CommandId kInternal = 0;
/// Limits the rounds of event handling for one input. A node event can make the protocol issue
/// commands, which cause further events, so the loop could otherwise run forever.
constexpr int kMaxRounds = 32;

swim::Options withDelegateVersion(swim::Options options, const AppProtocol& protocol) {
    options.versions.dCur = protocol.delegateVersion();
    return options;
}

bool isInternalCommandResult(const swim::Event& event) {
    const auto* result = std::get_if<swim::CommandResult>(&event);
    return result != nullptr && result->id == kInternal;
}

}  // namespace

AppNode::AppNode(swim::Options options, wire::Security security,
                 std::unique_ptr<AppProtocol> protocol, std::uint64_t seed)
    : m_protocol(std::move(protocol)),
      m_node(withDelegateVersion(std::move(options), *m_protocol), std::move(security), *m_protocol,
             seed) {
    m_protocol->setKeyring(m_node.security().keyring);
}

AppNode::~AppNode() = default;

void AppNode::start(base::Instant now) {
    m_node.start(now);
    drainEvents(now);
}

void AppNode::submitCommand(base::Instant now, swim::CommandId id, swim::Command command) {
    const auto* leave = std::get_if<swim::Leave>(&command);
    if (leave == nullptr || leave->silent) {
        m_node.submitCommand(now, id, std::move(command));
    } else if (m_pendingLeave) {
        m_events.emplace_back(swim::Event(swim::CommandResult{
            id, true, false, base::phrase("The local node is already leaving"), std::nullopt}));
    } else {
        m_pendingLeave = id;
        m_leave = *leave;
        m_node.restrictGossipTargets(m_leave.priorityPeers);
        m_protocol->beginLeave(now, !m_leave.priorityPeers.empty());
    }
    drainEvents(now);
}

void AppNode::applyOutput(base::Instant now, AppOutput& outbox) {
    std::move(outbox.events.begin(), outbox.events.end(), std::back_inserter(m_events));
    for (swim::Command& command : outbox.commands) {
        m_node.submitCommand(now, kInternal, std::move(command));
    }
    outbox = {};
}

void AppNode::drainEvents(base::Instant now) {
    AppOutput outbox;
    for (int round = 0; round < kMaxRounds; ++round) {
        if (m_pendingLeave && m_protocol->isReadyToLeave()) {
            m_node.submitCommand(now, *m_pendingLeave, m_leave);
            m_pendingLeave.reset();
        }
        m_node.takeEvents(m_nodeEvents);
        if (m_nodeEvents.empty()) {
            return;
        }
        for (swim::Event& event : m_nodeEvents) {
            if (isInternalCommandResult(event)) {
                continue;
            }
            m_protocol->handleEvent(now, event, outbox);
            auto* received = std::get_if<swim::MessageReceived>(&event);
            if (!received) {
                m_events.emplace_back(std::move(event));
            } else if (m_emitsRawMessages) {
                m_events.emplace_back(
                    RawMessage{std::move(*received), std::exchange(outbox.events, {})});
            }
            applyOutput(now, outbox);
        }
    }
}

void AppNode::takeEvents(std::vector<AnyEvent>& out) {
    out = std::exchange(m_events, {});
}

void AppNode::takeActions(std::vector<io::Action>& out) {
    m_node.takeActions(out);
}

swim::Node& AppNode::node() {
    return m_node;
}
const swim::Node& AppNode::node() const {
    return m_node;
}
const AppProtocol& AppNode::protocol() const {
    return *m_protocol;
}

AppProtocol& AppNode::protocol() {
    return *m_protocol;
}

void AppNode::injectGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                           base::BytesView body) {
    m_node.injectGossip(now, from, type, body);
    drainEvents(now);
}

void AppNode::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    m_node.datagram(now, from, bytes);
    drainEvents(now);
}

void AppNode::datagramFailed(base::Instant now, const base::Endpoint& to,
                             const io::NetworkError& error) {
    m_node.datagramFailed(now, to, error);
    drainEvents(now);
}

void AppNode::streamOpened(base::Instant now, io::ExchangeId id) {
    m_node.streamOpened(now, id);
    drainEvents(now);
}

void AppNode::streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) {
    m_node.streamAccepted(now, id, from);
    drainEvents(now);
}

void AppNode::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    m_node.streamData(now, id, bytes);
    drainEvents(now);
}

void AppNode::streamPaused(base::Instant now, io::ExchangeId id) {
    m_node.streamPaused(now, id);
    drainEvents(now);
}

void AppNode::streamEnded(base::Instant now, io::ExchangeId id) {
    m_node.streamEnded(now, id);
    drainEvents(now);
}

void AppNode::streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) {
    m_node.streamFailed(now, id, error);
    drainEvents(now);
}

void AppNode::resolved(base::Instant now, io::ResolveId id,
                       std::span<const base::Endpoint> addresses,
                       const base::LocalizedText& reason) {
    m_node.resolved(now, id, addresses, reason);
    drainEvents(now);
}

void AppNode::expire(base::Instant now) {
    m_node.expire(now);
    AppOutput outbox;
    m_protocol->expire(now, outbox);
    applyOutput(now, outbox);
    drainEvents(now);
}

std::optional<base::Instant> AppNode::deadline() const {
    const auto node = m_node.deadline();
    const auto protocol = m_protocol->deadline();
    if (!node || !protocol) {
        return node ? node : protocol;
    }
    return std::min(*node, *protocol);
}

}  // namespace swimscope::app_protocols
