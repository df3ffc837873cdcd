#include "engine/swim/gossip.h"

#include <algorithm>
#include <utility>

#include "engine/swim/answer_address.h"
#include "engine/swim/limits.h"
#include "engine/wire/limits.h"

namespace swimscope::swim {

void Gossip::start() {
    const base::Duration interval = m_core.options.gossipInterval;
    if (interval > base::Duration{}) {
        m_phase = m_core.now + m_core.stagger(interval);
    }
}

void Gossip::settle() {
    m_queue.prune(kMaxQueuedBroadcasts, kMaxQueuedBytes);
    tellTickets(/*to=*/nullptr);
    if (!hasNews()) {
        m_next.reset();
    } else if (!m_next) {
        m_next = nextRoundAfter(m_core.now);
    }
}

void Gossip::expire() {
    if (m_next && *m_next <= m_core.now) {
        m_next.reset();
        round();
    }
}

std::optional<base::Instant> Gossip::deadline() const {
    return m_next || !hasNews() ? m_next : nextRoundAfter(m_core.now);
}

void Gossip::writeAlive(Slot row, base::Bytes& out) const {
    const Identity& identity = m_core.table.identity(row);
    const auto versions = identity.versions().bytes();
    wire::encode(wire::Alive{m_core.table.incarnation(row), identity.name(), identity.ipBytes(),
                             identity.port(), identity.meta(), versions},
                 out);
}

SharedBytes Gossip::aliveMessage(Slot row) const {
    return m_core.table.pools()->alives.message(m_core.table.identityNumber(row),
                                                m_core.table.incarnation(row), [&] {
                                                    base::Bytes bytes;
                                                    writeAlive(row, bytes);
                                                    return bytes;
                                                });
}

void Gossip::broadcastAlive(Slot row, Ticket ticket) {
    // Our own row changes with every refutation, which is news of its own. Nodes that share what
    // they say have it written already.
    if (row == m_core.self || m_core.table.pools()->alives.kept()) {
        return broadcast(subjectOf(row), aliveMessage(row), ticket);
    }
    m_queue.queueUnwritten(subjectOf(row), m_core.table.aliveSize(row), ticket);
}

void Gossip::tellTickets(const base::Endpoint* to) {
    m_queue.takeNotes(m_core.buffers.notes);
    m_tickets.note(m_core.buffers.notes, to);
}

void Gossip::sendDatagram(const base::Endpoint& to, base::Bytes bytes) {
    ++m_core.counters.packetsOut;
    m_core.counters.bytesOut += bytes.size();
    m_core.actions.emplace_back(machine::SendDatagram{to, std::move(bytes)});
}

void Gossip::send(const base::Endpoint& to, std::span<const base::BytesView> messages, bool crc) {
    while (!messages.empty()) {
        const auto part = messages.first(std::min(messages.size(), wire::kMaxCompoundPartsSent));
        messages = messages.subspan(part.size());
        wire::PacketOptions options;
        options.compress = m_core.options.enableCompression;
        options.crc = crc;
        options.nonce = m_core.nonce();
        sendDatagram(
            to, wire::encodePacket(part, m_core.security, options, m_core.buffers.spare.take()));
    }
}

void Gossip::drawNews(const base::Endpoint& to, std::size_t room, std::size_t maxCount) {
    std::vector<base::BytesView>& messages = m_core.buffers.messages;
    const std::size_t before = messages.size();
    constexpr std::size_t kOverhead = wire::kCompoundPartOverhead;
    m_queue.draw(kOverhead, room,
                 retransmitLimit(m_core.options.retransmitMult, m_core.table.size()), maxCount,
                 messages);
    tellTickets(&to);
    if (!m_core.delegate.hasBroadcasts()) {
        return;
    }
    std::size_t used = 0;
    for (std::size_t i = before; i < messages.size(); ++i) {
        used += kOverhead + messages[i].size();
    }
    constexpr std::size_t kUserOverhead = kOverhead + wire::kUserMessageOverhead;
    if (room <= used + kUserOverhead) {
        return;
    }
    m_core.buffers.applicationNews.clear();
    m_core.delegate.broadcasts(kUserOverhead, room - used, m_core.buffers.applicationNews);
    for (base::Bytes& bytes : m_core.buffers.applicationNews) {
        bytes.insert(bytes.begin(), static_cast<std::uint8_t>(wire::MessageType::User));
        messages.emplace_back(bytes);
    }
}

void Gossip::sendWithNews(const base::Endpoint& to, base::BytesView message) {
    std::size_t taken =
        message.size() + wire::kCompoundHeaderReserve + m_core.security.labelReserve();
    if (m_core.security.encryptionEnabled() && m_core.security.verifyOutgoing) {
        taken += m_core.security.encryptReserve();
    }
    m_core.buffers.messages.assign({message});
    if (taken < m_core.options.udpBufferSize) {
        drawNews(to, m_core.options.udpBufferSize - taken, wire::kMaxCompoundPartsSent - 1);
    }
    send(to, m_core.buffers.messages, /*crc=*/false);
}

std::size_t Gossip::room() const {
    const std::size_t taken =
        wire::kCompoundHeaderReserve + m_core.security.labelReserve() +
        (m_core.security.encryptionEnabled() ? m_core.security.encryptReserve() : 0);
    return m_core.options.udpBufferSize > taken ? m_core.options.udpBufferSize - taken : 0;
}

bool Gossip::hasNews() const {
    // Alone there is nobody to tell; the news waits in the queue without waking us.
    return m_core.options.gossipInterval > base::Duration{} && m_core.table.size() > 1 &&
           (!m_queue.empty() || m_core.delegate.hasBroadcasts());
}

base::Instant Gossip::nextRoundAfter(base::Instant when) const {
    if (when < m_phase) {
        return m_phase;
    }
    const auto rounds = (when - m_phase) / m_core.options.gossipInterval;
    return m_phase + (rounds + 1) * m_core.options.gossipInterval;
}

void Gossip::tellNext() {
    for (std::size_t i = 0; i < std::min<std::size_t>(m_core.options.gossipNodes, m_only.size());
         ++i) {
        const base::Endpoint& to = m_only[m_told++ % m_only.size()];
        m_core.buffers.messages.clear();
        drawNews(to, room(), wire::kMaxCompoundParts);
        if (!m_core.buffers.messages.empty()) {
            send(to, m_core.buffers.messages, /*crc=*/false);
        }
    }
}

void Gossip::round() {
    if (!m_only.empty()) {
        return tellNext();
    }
    const auto wantsNews = [this](Slot row) {
        if (row == m_core.self) {
            return false;
        }
        switch (m_core.table.state(row)) {
            case State::Alive:
            case State::Suspect:
                return true;
            case State::Dead:
                return m_core.now - m_core.table.since(row) <= m_core.options.gossipToTheDeadTime;
            case State::Left:
                return false;
        }
        return false;
    };
    const auto targets = m_core.table.choose(m_core.options.gossipNodes, m_core.random, wantsNews);
    const std::size_t free = room();
    // What no packet carries would wait for ever and keep gossip awake; push/pull tells it.
    m_queue.dropLonger(free > wire::kCompoundPartOverhead ? free - wire::kCompoundPartOverhead : 0);
    bool counted = false;
    for (const Slot slot : targets) {
        const Identity& identity = m_core.table.identity(slot);
        const base::Endpoint to = reachedAt(identity);
        if (!isSendable(to)) {
            continue;
        }
        m_core.buffers.messages.clear();
        drawNews(to, free, wire::kMaxCompoundParts);
        if (m_core.buffers.messages.empty()) {
            return;
        }
        m_core.counters.gossipRounds += std::exchange(counted, true) ? 0 : 1;
        send(to, m_core.buffers.messages, /*crc=*/identity.versions().pMax >= 5);
    }
}

}  // namespace swimscope::swim
