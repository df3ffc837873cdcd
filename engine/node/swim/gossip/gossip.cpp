#include "engine/node/swim/gossip/gossip.h"

#include <algorithm>
#include <utility>

#include "engine/node/swim/limits.h"
#include "engine/node/swim/payload_limits.h"
#include "engine/node/swim/reply_address.h"
#include "engine/node/wire/limits.h"

namespace swimscope::swim {

void Gossip::start() {
    const base::Duration interval = m_core.options.gossipInterval;
    if (interval > base::Duration{}) {
        m_phase = m_core.now + m_core.randomStagger(interval);
    }
}

void Gossip::updateSchedule() {
    m_queue.prune(kMaxQueuedBroadcasts, kMaxQueuedBytes);
    updateTickets(/*to=*/nullptr);
    if (!hasPendingBroadcasts()) {
        m_next.reset();
    } else if (!m_next) {
        m_next = nextRoundAfter(m_core.now);
    }
}

void Gossip::expire() {
    if (m_next && *m_next <= m_core.now) {
        m_next.reset();
        runRound();
    }
}

std::optional<base::Instant> Gossip::deadline() const {
    return m_next || !hasPendingBroadcasts() ? m_next : nextRoundAfter(m_core.now);
}

void Gossip::writeAlive(Slot row, base::Bytes& out) const {
    const Identity& identity = m_core.table.identity(row);
    const auto versions = identity.versions().bytes();
    wire::encode(wire::Alive{m_core.table.incarnation(row), identity.name(), identity.ipBytes(),
                             identity.port(), identity.meta(), versions},
                 out);
}

SharedBytes Gossip::aliveMessage(Slot row) const {
    return m_core.table.pools()->aliveCache.message(m_core.table.identityId(row),
                                                    m_core.table.incarnation(row), [&] {
                                                        base::Bytes bytes;
                                                        writeAlive(row, bytes);
                                                        return bytes;
                                                    });
}

void Gossip::broadcastAlive(Slot row, Ticket ticket) {
    // To save memory, a queued alive message is normally encoded from the member's table row only
    // at transmit time. That is unsafe for the local node, because a refutation changes its row
    // without replacing this broadcast. It also saves nothing if simulated nodes share a cache of
    // encoded alive messages. In both cases, encode the message now.
    if (row == m_core.self || m_core.table.pools()->aliveCache.isEnabled()) {
        broadcast(subjectForRow(row), aliveMessage(row), ticket);
        return;
    }
    m_queue.queueLazy(subjectForRow(row), m_core.table.aliveMessageSize(row), ticket);
}

void Gossip::updateTickets(const base::Endpoint* to) {
    m_queue.takeTicketUpdates(m_core.buffers.ticketUpdates);
    m_tickets.handleUpdate(m_core.buffers.ticketUpdates, to);
}

void Gossip::sendDatagram(const base::Endpoint& to, base::Bytes bytes) {
    if (!m_core.canContact(to)) {
        return;
    }
    ++m_core.counters.packetsOut;
    m_core.counters.bytesOut += bytes.size();
    m_core.actions.emplace_back(io::SendDatagram{to, std::move(bytes)});
}

void Gossip::send(const base::Endpoint& to, std::span<const base::BytesView> messages, bool crc) {
    while (!messages.empty()) {
        const auto part = messages.first(std::min(messages.size(), wire::kMaxCompoundPartsSent));
        messages = messages.subspan(part.size());
        wire::PacketOptions options;
        options.compress = m_core.options.enableCompression;
        options.crc = crc;
        options.nonces = m_core.nonces();
        sendDatagram(to, wire::encodePacket(part, m_core.security, options));
    }
}

void Gossip::dropMembershipUpdates() {
    m_queue.cancel(kRefutationSubject);
    m_core.table.forEach([this](Slot row) {
        const bool isOwnLeave = row == m_core.self && m_core.hasLeft;
        if (!isOwnLeave) {
            m_queue.cancel(subjectForRow(row));
        }
    });
}

void Gossip::appendBroadcasts(const base::Endpoint& to, std::size_t packetCapacity,
                              std::size_t maxCount) {
    std::vector<base::BytesView>& messages = m_core.buffers.messages;
    const std::size_t before = messages.size();
    const bool isLeaving = m_core.hasLeft || !m_restrictedTargets.empty();
    if (isLeaving && m_core.withholdsMemberList()) {
        dropMembershipUpdates();
    }
    constexpr std::size_t kOverhead = wire::kCompoundPartOverhead;
    m_queue.takeForTransmit(kOverhead, packetCapacity,
                            retransmitLimit(m_core.options.retransmitMult, m_core.table.size()),
                            maxCount, messages);
    updateTickets(&to);
    if (!m_core.delegate.hasBroadcasts()) {
        return;
    }
    std::size_t used = 0;
    for (std::size_t i = before; i < messages.size(); ++i) {
        used += kOverhead + messages[i].size();
    }
    constexpr std::size_t kUserOverhead = kOverhead + wire::kUserMessageOverhead;
    if (packetCapacity <= used + kUserOverhead) {
        return;
    }
    m_core.buffers.userBroadcasts.clear();
    m_core.delegate.broadcasts(kUserOverhead, packetCapacity - used, m_core.buffers.userBroadcasts);
    for (base::Bytes& bytes : m_core.buffers.userBroadcasts) {
        bytes.insert(bytes.begin(), static_cast<std::uint8_t>(wire::MessageType::User));
        messages.emplace_back(bytes);
    }
}

void Gossip::sendWithPiggyback(const base::Endpoint& to, base::BytesView message) {
    std::size_t reserved =
        message.size() + wire::kCompoundHeaderReserve + m_core.security.labelOverhead();
    if (m_core.security.encryptionEnabled() && m_core.security.verifyOutgoing) {
        reserved += m_core.security.encryptionOverhead();
    }
    m_core.buffers.messages.assign({message});
    if (reserved < m_core.options.udpBufferSize && m_core.canGossipTo(to)) {
        appendBroadcasts(to, m_core.options.udpBufferSize - reserved,
                         wire::kMaxCompoundPartsSent - 1);
    }
    send(to, m_core.buffers.messages, /*crc=*/false);
}

std::size_t Gossip::packetCapacity() const {
    return findPacketCapacity(m_core.security, m_core.options.udpBufferSize);
}

QueueSample Gossip::sampleQueue(std::size_t maxEntries) const {
    QueueSample sample;
    sample.transmitLimit = retransmitLimit(m_core.options.retransmitMult, m_core.table.size());
    m_queue.addToSample(sample, maxEntries);
    return sample;
}

bool Gossip::hasPendingBroadcasts() const {
    // Without peers, broadcasts stay queued and no timer is needed.
    const bool hasTargets = m_core.table.size() > 1 || !m_restrictedTargets.empty();
    const bool isGossipEnabled = m_core.options.gossipInterval > base::Duration{};
    if (!isGossipEnabled || !hasTargets) {
        return false;
    }
    return !m_queue.empty() || m_core.delegate.hasBroadcasts();
}

base::Instant Gossip::nextRoundAfter(base::Instant when) const {
    if (when < m_phase) {
        return m_phase;
    }
    const auto rounds = (when - m_phase) / m_core.options.gossipInterval;
    return m_phase + (rounds + 1) * m_core.options.gossipInterval;
}

void Gossip::runRestrictedRound() {
    for (std::size_t i = 0;
         i < std::min<std::size_t>(m_core.options.gossipNodes, m_restrictedTargets.size()); ++i) {
        const base::Endpoint& to =
            m_restrictedTargets[m_restrictedIndex++ % m_restrictedTargets.size()];
        m_core.buffers.messages.clear();
        appendBroadcasts(to, packetCapacity(), wire::kMaxCompoundParts);
        if (!m_core.buffers.messages.empty()) {
            send(to, m_core.buffers.messages, /*crc=*/false);
        }
    }
}

void Gossip::runRound() {
    if (!m_restrictedTargets.empty()) {
        runRestrictedRound();
        return;
    }
    const auto isEligible = [this](Slot row) {
        if (row == m_core.self || !m_core.canContactRow(row) || !m_core.canGossipToRow(row)) {
            return false;
        }
        switch (m_core.table.state(row)) {
            case State::Alive:
            case State::Suspect:
                return true;
            case State::Dead:
                return m_core.now - m_core.table.stateChangedAt(row) <=
                       m_core.options.gossipToTheDeadTime;
            case State::Left:
            case State::Unknown:
                return false;
        }
        return false;
    };
    const auto targets =
        m_core.table.pickRandomRows(m_core.options.gossipNodes, m_core.random, isEligible);
    const std::size_t capacity = packetCapacity();
    // Drop broadcasts that are too large for any packet, because they would stay queued and keep
    // the gossip timer running forever. Peers still receive such membership updates through
    // push/pull.
    m_queue.dropOversized(
        capacity > wire::kCompoundPartOverhead ? capacity - wire::kCompoundPartOverhead : 0);
    bool counted = false;
    for (const Slot slot : targets) {
        const Identity& identity = m_core.table.identity(slot);
        const base::Endpoint to = destinationAddress(identity);
        if (!isSendable(to)) {
            continue;
        }
        m_core.buffers.messages.clear();
        appendBroadcasts(to, capacity, wire::kMaxCompoundParts);
        if (m_core.buffers.messages.empty()) {
            return;
        }
        if (!counted) {
            counted = true;
            ++m_core.counters.gossipRounds;
        }
        send(to, m_core.buffers.messages, /*crc=*/identity.versions().pMax >= 5);
    }
}

}  // namespace swimscope::swim
