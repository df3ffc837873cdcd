#include "engine/net/gated_machine.h"

#include <algorithm>
#include <utility>

#include "engine/net/limits.h"

namespace swimscope::net {

using io::ExchangeId;

namespace {

void keepEarliest(std::optional<base::Instant>& soonest, std::optional<base::Instant> other) {
    if (other && (!soonest || *other < *soonest)) {
        soonest = other;
    }
}

}  // namespace

GatedStateMachine::GatedStateMachine(io::StateMachine& inner, TrafficGate& gate)
    : m_inner(inner),
      m_gate(gate),
      m_streams(gate, {[this](io::Action action) { m_passed.push_back(std::move(action)); },
                       [this](std::size_t bytes, DeliveryCallback deliver) {
                           enqueueInput(bytes, std::move(deliver));
                       },
                       [this](base::Instant, ExchangeId id, const io::NetworkError& error) {
                           enqueueInput(0, [this, id, error](base::Instant now) {
                               m_inner.streamFailed(now, id, error);
                           });
                       }}) {}

void GatedStateMachine::setPaused(base::Instant now, bool paused) {
    setCurrentTime(now);
    m_paused = paused;
    if (!paused) {
        deliverReadyInputs();
        m_inner.expire(m_now);
    }
}

void GatedStateMachine::setBlocked(base::Instant now, bool blocked) {
    setCurrentTime(now);
    m_blocked = blocked;
    if (blocked) {
        return;
    }
    std::vector<io::Action> deferred;
    deferred.swap(m_outbox);
    for (io::Action& action : deferred) {
        routeAction(action);
    }
    deliverReadyInputs();
}

void GatedStateMachine::clearInputDelay(base::Instant now) {
    setCurrentTime(now);
    m_lastReady = base::Instant{};
    for (Input& input : m_inbox) {
        input.readyAt = base::Instant{};
    }
    deliverReadyInputs();
}

GatedStateMachine::DelayQueue::iterator GatedStateMachine::find(DelayQueue& queue,
                                                                std::uint64_t ticket) {
    return std::find_if(queue.begin(), queue.end(),
                        [ticket](const auto& entry) { return entry.second.ticket == ticket; });
}

bool GatedStateMachine::dropDelayedPacket(std::uint64_t ticket) {
    for (DelayQueue* queue : {&m_outgoing, &m_incoming}) {
        if (const auto found = find(*queue, ticket); found != queue->end()) {
            queue->erase(found);
            return true;
        }
    }
    return false;
}

bool GatedStateMachine::postponeDelayedPacket(std::uint64_t ticket, base::Duration by) {
    for (DelayQueue* queue : {&m_outgoing, &m_incoming}) {
        if (const auto found = find(*queue, ticket); found != queue->end()) {
            auto entry = queue->extract(found);
            entry.key() += by;
            queue->insert(std::move(entry));
            return true;
        }
    }
    return false;
}

void GatedStateMachine::delayPacket(DelayQueue& queue, base::Instant until,
                                    DelayedPacket datagram) {
    if (queue.size() >= kMaxDelayedPackets) {
        ++m_overflowCount;
        return;
    }
    queue.emplace(until, std::move(datagram));
}

void GatedStateMachine::datagram(base::Instant now, const base::Endpoint& from,
                                 base::BytesView bytes) {
    setCurrentTime(now);
    const PacketDecision decision = m_gate.filterIncoming(m_now, from, bytes);
    if (decision.lost) {
        return;
    }
    if (decision.duplicateDelay) {
        delayPacket(m_incoming, m_now + *decision.duplicateDelay,
                    {decision.ticket, from, base::toBytes(bytes)});
    }
    if (decision.delay > base::Duration{}) {
        delayPacket(m_incoming, m_now + decision.delay,
                    {decision.ticket, from, base::toBytes(bytes)});
    } else {
        enqueuePacket(from, base::toBytes(bytes));
    }
}

void GatedStateMachine::enqueuePacket(const base::Endpoint& from, base::Bytes bytes) {
    const std::size_t size = bytes.size();
    if (m_inboxBytes + size > kMaxBufferedBytes) {
        ++m_overflowCount;
        return;
    }
    enqueueInput(size, [this, from, bytes = std::move(bytes)](base::Instant now) {
        m_inner.datagram(now, from, bytes);
    });
}

void GatedStateMachine::datagramFailed(base::Instant now, const base::Endpoint& to,
                                       const io::NetworkError& error) {
    setCurrentTime(now);
    enqueueInput(
        0, [this, to, error](base::Instant time) { m_inner.datagramFailed(time, to, error); });
}

void GatedStateMachine::streamOpened(base::Instant now, ExchangeId id) {
    setCurrentTime(now);
    m_streams.handleInput(m_now, id, 0,
                          [this, id](base::Instant time) { m_inner.streamOpened(time, id); });
}

void GatedStateMachine::streamAccepted(base::Instant now, ExchangeId id,
                                       const base::Endpoint& from) {
    setCurrentTime(now);
    m_streams.handleAccepted(m_now, id, from, [this, id, from](base::Instant time) {
        m_inner.streamAccepted(time, id, from);
    });
}

void GatedStateMachine::streamData(base::Instant now, ExchangeId id, base::BytesView bytes) {
    setCurrentTime(now);
    if (m_inboxBytes > kMaxBufferedStreamBytes) {
        m_streams.resetStream(
            m_now, id,
            {io::Failure::Reset, base::phrase("receive buffer full (the process is not reading)")});
        return;
    }
    m_streams.handleInput(m_now, id, bytes.size(),
                          [this, id, copied = base::toBytes(bytes)](base::Instant time) {
                              m_inner.streamData(time, id, copied);
                          });
}

void GatedStateMachine::streamEnded(base::Instant now, ExchangeId id) {
    setCurrentTime(now);
    m_streams.handleInput(m_now, id, 0,
                          [this, id](base::Instant time) { m_inner.streamEnded(time, id); });
}

void GatedStateMachine::streamFailed(base::Instant now, ExchangeId id,
                                     const io::NetworkError& error) {
    setCurrentTime(now);
    m_streams.handleSocketClosed(m_now, id, [this, id, error](base::Instant time) {
        m_inner.streamFailed(time, id, error);
    });
}

void GatedStateMachine::resolved(base::Instant now, io::ResolveId id,
                                 std::span<const base::Endpoint> addresses,
                                 const base::LocalizedText& reason) {
    setCurrentTime(now);
    enqueueInput(0, [this, id, copied = std::vector(addresses.begin(), addresses.end()),
                     reason](base::Instant time) { m_inner.resolved(time, id, copied, reason); });
}

void GatedStateMachine::enqueueInput(std::size_t bytes, DeliveryCallback deliver) {
    const base::Duration inputDelay = m_gate.inputDelay();
    m_lastReady = std::max(m_lastReady, m_now + inputDelay);
    m_inboxBytes += bytes;
    m_inbox.push_back({m_lastReady, bytes, std::move(deliver)});
    deliverReadyInputs();
}

void GatedStateMachine::deliverReadyInputs() {
    while (!m_paused && !m_blocked && !m_inbox.empty() && m_inbox.front().readyAt <= m_now) {
        const Input input = std::move(m_inbox.front());
        m_inbox.pop_front();
        m_inboxBytes -= input.bytes;
        input.deliver(m_now);
    }
}

void GatedStateMachine::releaseDuePackets() {
    while (!m_outgoing.empty() && m_outgoing.begin()->first <= m_now) {
        auto entry = m_outgoing.extract(m_outgoing.begin());
        m_passed.emplace_back(
            io::SendDatagram{entry.mapped().peer, std::move(entry.mapped().bytes)});
    }
    while (!m_incoming.empty() && m_incoming.begin()->first <= m_now) {
        auto entry = m_incoming.extract(m_incoming.begin());
        enqueuePacket(entry.mapped().peer, std::move(entry.mapped().bytes));
    }
}

void GatedStateMachine::expire(base::Instant now) {
    setCurrentTime(now);
    releaseDuePackets();
    m_streams.deliverDueSegments(m_now);
    deliverReadyInputs();
    if (!m_paused) {
        m_inner.expire(m_now);
    }
}

std::optional<base::Instant> GatedStateMachine::deadline() const {
    std::optional<base::Instant> soonest = m_paused ? std::nullopt : m_inner.deadline();
    for (const DelayQueue* queue : {&m_outgoing, &m_incoming}) {
        if (!queue->empty()) {
            keepEarliest(soonest, queue->begin()->first);
        }
    }
    if (!m_paused && !m_blocked && !m_inbox.empty()) {
        keepEarliest(soonest, m_inbox.front().readyAt);
    }
    keepEarliest(soonest, m_streams.nextDeadline());
    return soonest;
}

void GatedStateMachine::takeActions(std::vector<io::Action>& out) {
    m_inner.takeActions(m_innerActions);
    for (io::Action& action : m_innerActions) {
        if (m_blocked) {
            m_outbox.push_back(std::move(action));
        } else {
            routeAction(action);
        }
    }
    m_innerActions.clear();
    out.clear();
    out.swap(m_passed);
}

void GatedStateMachine::routeAction(io::Action& action) {
    if (auto* datagram = std::get_if<io::SendDatagram>(&action)) {
        sendThroughGate(*datagram);
    } else if (auto* open = std::get_if<io::OpenStream>(&action)) {
        m_streams.open(m_now, std::move(*open));
    } else if (auto* bytes = std::get_if<io::SendOnStream>(&action)) {
        m_streams.send(m_now, std::move(*bytes));
    } else if (auto* close = std::get_if<io::CloseStream>(&action)) {
        m_streams.close(m_now, *close);
    } else {
        m_passed.push_back(std::move(action));
    }
}

void GatedStateMachine::sendThroughGate(io::SendDatagram& datagram) {
    const PacketDecision decision = m_gate.filterOutgoing(m_now, datagram.to, datagram.bytes);
    if (decision.lost) {
        return;
    }
    if (decision.duplicateDelay) {
        delayPacket(m_outgoing, m_now + *decision.duplicateDelay,
                    {decision.ticket, datagram.to, datagram.bytes});
    }
    if (decision.delay > base::Duration{}) {
        delayPacket(m_outgoing, m_now + decision.delay,
                    {decision.ticket, datagram.to, std::move(datagram.bytes)});
    } else {
        m_passed.emplace_back(std::move(datagram));
    }
}

}  // namespace swimscope::net
