#include "engine/swim/packet_handler.h"

#include <utility>

#include "engine/swim/answer_address.h"
#include "engine/wire/fast_decode.h"
#include "engine/wire/message_codec.h"

namespace swimscope::swim {

void PacketHandler::datagram(const base::Endpoint& from, base::BytesView bytes) {
    ++m_core.counters.packetsIn;
    m_core.counters.bytesIn += bytes.size();
    m_core.source = from;
    m_core.buffers.packets.decode(bytes, m_core.security, *this);
}

void PacketHandler::message(wire::MessageType type, base::BytesView body) {
    const auto index = static_cast<std::size_t>(type);
    if (index < m_core.counters.messages.size()) {
        ++m_core.counters.messages[index];
    }
    take(type, body);
}

void PacketHandler::take(wire::MessageType type, base::BytesView body) {
    if (!m_core.buffers.scratch.empty()) {
        m_core.buffers.scratch.clear();
    }
    switch (type) {
        case wire::MessageType::Ping:
            return onPing(body);
        case wire::MessageType::IndirectPing:
            return onIndirectPing(body);
        case wire::MessageType::Ack:
            return onAck(body);
        case wire::MessageType::Nack:
            return onNack(body);
        case wire::MessageType::Suspect:
            return onSuspect(body);
        case wire::MessageType::Alive:
            return onAlive(body);
        case wire::MessageType::Dead:
            return onDead(body);
        case wire::MessageType::User:
            return m_core.emit(MessageReceived{m_core.source, Via::Packet, base::toBytes(body)});
        case wire::MessageType::PushPull:
        case wire::MessageType::Compound:
        case wire::MessageType::Compress:
        case wire::MessageType::Encrypt:
        case wire::MessageType::HasCrc:
        case wire::MessageType::Err:
        case wire::MessageType::HasLabel:
            break;
    }
    fault(wire::PacketFault::UnknownType, base::sentence("not a message for a packet"), body);
}

void PacketHandler::fault(wire::PacketFault fault, const base::Words& why, base::BytesView) {
    const auto index = static_cast<std::size_t>(fault);
    if (index < m_core.counters.packetFaults.size()) {
        ++m_core.counters.packetFaults[index];
    }
    m_core.reject(m_core.source,
                  base::sentence("packet dropped, {0}: {1}",
                                 std::string_view(wire::packetFaultName(fault)), why));
}

void PacketHandler::undecodable(wire::MessageType type, const base::Words& why) {
    fault(wire::PacketFault::Undecodable,
          base::sentence("{0}: {1}",
                         std::string(wire::messageTypeName(static_cast<std::uint8_t>(type))), why),
          {});
}

bool PacketHandler::mayAnswer(std::string_view askerName) {
    if (m_core.options.requireNodeNames && askerName.empty()) {
        m_core.reject(
            m_core.source,
            base::sentence("ping not answered: it names no node, and names are required"));
        return false;
    }
    return true;
}

void PacketHandler::onPing(base::BytesView body) {
    const auto ping = wire::decodePing(body, m_core.buffers.scratch);
    if (!ping) {
        return undecodable(wire::MessageType::Ping, ping.error());
    }
    if (!ping->node.empty() && !m_core.isSelf(ping->node)) {
        ++m_core.counters.pingsForOthers;
        return;
    }
    if (!mayAnswer(ping->sourceNode)) {
        return;
    }
    if (m_claims.nameHolder() && !ping->node.empty() && !ping->sourceNode.empty()) {
        // Whoever pings us by our name has taken us in at this address.
        m_claims.nameHeldBy(m_core.options.advertise);
    }
    const std::optional<base::Bytes> payload = m_core.delegate.ackPayload();
    wire::Ack ack{ping->seqNo, std::nullopt};
    if (payload) {
        ack.payload = base::BytesView(*payload);
    }
    m_gossip.sendWithNews(answerTo(ping->sourceAddr, ping->sourcePort, m_core.source),
                          wire::encoded(ack));
}

void PacketHandler::onIndirectPing(base::BytesView body) {
    const auto request = wire::decodeIndirectPing(body, m_core.buffers.scratch);
    if (!request) {
        return undecodable(wire::MessageType::IndirectPing, request.error());
    }
    const auto ip = base::IpAddress::fromBytes(request->target);
    const base::Endpoint target{ip ? ip->unmapped() : base::IpAddress{},
                                m_core.portOf(request->port)};
    if (!isSendable(target)) {
        return m_core.reject(m_core.source,
                             base::sentence("indirect ping for an unusable address"));
    }
    if (!mayAnswer(request->sourceNode)) {
        return;
    }
    m_prober.relay(*request, target,
                   answerTo(request->sourceAddr, request->sourcePort, m_core.source));
}

void PacketHandler::onAck(base::BytesView body) {
    const auto ack = wire::decodeAck(body, m_core.buffers.scratch);
    if (!ack) {
        return undecodable(wire::MessageType::Ack, ack.error());
    }
    m_prober.acked(ack->seqNo, ack->payload.value_or(base::BytesView{}));
}

void PacketHandler::onNack(base::BytesView body) {
    const auto nack = wire::decodeNack(body, m_core.buffers.scratch);
    if (!nack) {
        return undecodable(wire::MessageType::Nack, nack.error());
    }
    m_prober.nacked(nack->seqNo);
}

void PacketHandler::onSuspect(base::BytesView body) {
    const auto suspect = wire::decodeSuspect(body, m_core.buffers.scratch);
    if (!suspect) {
        return undecodable(wire::MessageType::Suspect, suspect.error());
    }
    m_claims.suspect(suspect->incarnation, suspect->node, suspect->from);
}

void PacketHandler::onDead(base::BytesView body) {
    const auto dead = wire::decodeDead(body, m_core.buffers.scratch);
    if (!dead) {
        return undecodable(wire::MessageType::Dead, dead.error());
    }
    m_claims.dead(dead->incarnation, dead->node, dead->from);
}

void PacketHandler::ahead(std::span<const base::BytesView> messages) {
    // Written over and not cleared: what is beyond the end is as it was the last time.
    if (m_core.buffers.ahead.size() < messages.size()) {
        m_core.buffers.ahead.resize(messages.size());
    }
    m_core.buffers.aheadNext = 0;
    m_core.buffers.aheadEnd = 0;
    for (const base::BytesView message : messages) {
        if (message.empty() || message[0] != static_cast<std::uint8_t>(wire::MessageType::Alive)) {
            continue;
        }
        const base::BytesView body = message.subspan(1);
        AliveAhead& one = m_core.buffers.ahead[m_core.buffers.aheadEnd];
        if (wire::fastDecodeAlive(body, one.alive)) {
            one.body = body.data();
            one.hash = IdentityPool::hashOf(one.alive.node);
            m_core.table.pools()->identities.fetchHash(one.hash);
            ++m_core.buffers.aheadEnd;
        }
    }
    for (std::size_t i = 0; i < m_core.buffers.aheadEnd; ++i) {
        m_core.table.fetch(m_core.buffers.ahead[i].hash);
    }
}

const AliveAhead* PacketHandler::readAhead(base::BytesView body) {
    if (m_core.buffers.aheadNext == m_core.buffers.aheadEnd ||
        m_core.buffers.ahead[m_core.buffers.aheadNext].body != body.data()) {
        return nullptr;
    }
    return &m_core.buffers.ahead[m_core.buffers.aheadNext++];
}

void PacketHandler::onAlive(base::BytesView body) {
    if (const AliveAhead* ahead = readAhead(body)) {
        return heardAlive(ahead->alive, m_core.table.find(ahead->alive.node, ahead->hash));
    }
    const auto alive = wire::decodeAlive(body, m_core.buffers.scratch);
    if (!alive) {
        return undecodable(wire::MessageType::Alive, alive.error());
    }
    heardAlive(*alive, m_core.table.find(alive->node));
}

void PacketHandler::heardAlive(const wire::Alive& alive, Slot row) {
    if (isOldNews(alive, row)) {
        ++m_core.counters.duplicates;
        return;
    }
    const auto ip = base::IpAddress::fromBytes(alive.addr);
    if (!ip) {
        return m_core.reject(m_core.source,
                             base::sentence("alive about '{0}' with an address of {1} bytes",
                                            alive.node, alive.addr.size()));
    }
    if (!m_core.options.allowed.allows(m_core.source.ip)) {
        return m_core.reject(
            m_core.source,
            base::sentence("alive about '{0}' dropped: its sender has no allowed address",
                           alive.node));
    }
    if (!m_core.options.allowed.allows(*ip)) {
        return m_core.reject(
            m_core.source,
            base::sentence("alive about '{0}' dropped: {1} is not an allowed address", alive.node,
                           ip->toString()));
    }
    m_claims.alive(row,
                   AliveClaim{alive.incarnation, alive.node, *ip, m_core.portOf(alive.port),
                              alive.meta, alive.vsn},
                   m_core.source, /*ticket=*/0);
}

bool PacketHandler::isOldNews(const wire::Alive& alive, Slot row) const {
    if (row == MemberTable::kNone || row == m_core.self || m_core.options.allowed.mustCheck() ||
        alive.incarnation > m_core.table.incarnation(row)) {
        return false;
    }
    const Identity& known = m_core.table.identity(row);
    return m_core.portOf(alive.port) == known.port() && base::equal(known.ipBytes(), alive.addr);
}

}  // namespace swimscope::swim
