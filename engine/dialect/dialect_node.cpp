#include "engine/dialect/dialect_node.h"

#include <algorithm>

#include "engine/base/reuse.h"

namespace swimscope::dialect {

namespace {

/// The id of everything the dialect asks of the node; its outcomes concern nobody else.
constexpr swim::CommandId kInternal = 0;
/// Rounds of "events lead to commands lead to events" before we wait for the next input.
constexpr int kMaxRounds = 32;

swim::Options speaking(swim::Options options, const Dialect& dialect) {
    options.versions.dCur = dialect.delegateVersion();
    return options;
}

bool isInternal(const swim::Event& event) {
    const auto* outcome = std::get_if<swim::Outcome>(&event);
    return outcome != nullptr && outcome->id == kInternal;
}

}  // namespace

DialectNode::DialectNode(swim::Options options, wire::Security security,
                         std::unique_ptr<Dialect> dialect, std::uint64_t seed)
    : m_dialect(std::move(dialect)),
      m_node(speaking(std::move(options), *m_dialect), std::move(security), *m_dialect, seed) {
    m_dialect->lendKeyring(m_node.security().keyring);
}

DialectNode::~DialectNode() = default;

void DialectNode::start(base::Instant now) {
    m_node.start(now);
    settle(now);
}

void DialectNode::command(base::Instant now, swim::CommandId id, swim::Command command) {
    const auto* leave = std::get_if<swim::Leave>(&command);
    if (leave == nullptr || leave->silent) {
        m_node.command(now, id, std::move(command));
    } else if (m_pendingLeave) {
        m_events.emplace_back(swim::Event(
            swim::Outcome{id, true, false, base::sentence("already leaving"), std::nullopt}));
    } else {
        m_pendingLeave = id;
        m_leave = *leave;
        m_node.tellOnly(m_leave.first);
        m_dialect->beginLeave(now, !m_leave.first.empty());
    }
    settle(now);
}

void DialectNode::apply(base::Instant now, Outbox& outbox) {
    std::move(outbox.events.begin(), outbox.events.end(), std::back_inserter(m_events));
    for (swim::Command& command : outbox.commands) {
        m_node.command(now, kInternal, std::move(command));
    }
    outbox = {};
}

void DialectNode::settle(base::Instant now) {
    Outbox outbox;
    for (int round = 0; round < kMaxRounds; ++round) {
        if (m_pendingLeave && m_dialect->leaveReady()) {
            m_node.command(now, *m_pendingLeave, m_leave);
            m_pendingLeave.reset();
        }
        m_node.takeEvents(m_fresh);
        if (m_fresh.empty()) {
            return;
        }
        for (swim::Event& event : m_fresh) {
            if (isInternal(event)) {
                continue;
            }
            m_dialect->observe(now, event, outbox);
            if (!std::holds_alternative<swim::MessageReceived>(event)) {
                m_events.emplace_back(std::move(event));
            }
            apply(now, outbox);
        }
    }
}

void DialectNode::takeEvents(std::vector<AnyEvent>& out) {
    base::clearForReuse(out);
    out.swap(m_events);
}

void DialectNode::takeActions(std::vector<machine::Action>& out) {
    m_node.takeActions(out);
}

swim::Node& DialectNode::node() {
    return m_node;
}
const swim::Node& DialectNode::node() const {
    return m_node;
}
const Dialect& DialectNode::dialect() const {
    return *m_dialect;
}

Dialect& DialectNode::dialect() {
    return *m_dialect;
}

void DialectNode::overhear(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                           base::BytesView body) {
    m_node.overhear(now, from, type, body);
    settle(now);
}

void DialectNode::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    m_node.datagram(now, from, bytes);
    settle(now);
}

void DialectNode::datagramFailed(base::Instant now, const base::Endpoint& to,
                                 const machine::NetworkError& error) {
    m_node.datagramFailed(now, to, error);
    settle(now);
}

void DialectNode::streamOpened(base::Instant now, machine::ExchangeId id) {
    m_node.streamOpened(now, id);
    settle(now);
}

void DialectNode::streamAccepted(base::Instant now, machine::ExchangeId id,
                                 const base::Endpoint& from) {
    m_node.streamAccepted(now, id, from);
    settle(now);
}

void DialectNode::streamData(base::Instant now, machine::ExchangeId id, base::BytesView bytes) {
    m_node.streamData(now, id, bytes);
    settle(now);
}

void DialectNode::streamEnded(base::Instant now, machine::ExchangeId id) {
    m_node.streamEnded(now, id);
    settle(now);
}

void DialectNode::streamFailed(base::Instant now, machine::ExchangeId id,
                               const machine::NetworkError& error) {
    m_node.streamFailed(now, id, error);
    settle(now);
}

void DialectNode::resolved(base::Instant now, machine::ResolveId id,
                           std::span<const base::Endpoint> addresses, const base::Words& why) {
    m_node.resolved(now, id, addresses, why);
    settle(now);
}

void DialectNode::expire(base::Instant now) {
    m_node.expire(now);
    Outbox outbox;
    m_dialect->expire(now, outbox);
    apply(now, outbox);
    settle(now);
}

std::optional<base::Instant> DialectNode::deadline() const {
    const auto node = m_node.deadline();
    const auto dialect = m_dialect->deadline();
    if (!node || !dialect) {
        return node ? node : dialect;
    }
    return std::min(*node, *dialect);
}

}  // namespace swimscope::dialect
