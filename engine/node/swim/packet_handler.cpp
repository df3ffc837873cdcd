#include "engine/node/swim/packet_handler.h"

#include <utility>

#include "engine/node/swim/reply_address.h"
#include "engine/node/wire/fast_decode.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {

void PacketHandler::handlePacket(const base::Endpoint& from, base::BytesView bytes) {
    ++m_core.counters.packetsIn;
    m_core.counters.bytesIn += bytes.size();
    m_core.source = from;
    m_core.buffers.packets.decode(bytes, m_core.security, *this);
}

void PacketHandler::onMessage(wire::MessageType type, base::BytesView body) {
    const auto index = static_cast<std::size_t>(type);
    if (index < m_core.counters.messages.size()) {
        ++m_core.counters.messages[index];
    }
    dispatch(type, body);
}

bool PacketHandler::passesFilter(wire::MessageType type, base::BytesView body) const {
    using Type = wire::MessageType;
    const PeerFilter& filter = *m_core.options.peerFilter;
    if (type == Type::Alive || type == Type::Suspect || type == Type::Dead) {
        return filter.acceptsGossipFrom(m_core.source);
    }
    return type != Type::User || filter.canDeliver(m_core.source, body);
}

void PacketHandler::dispatch(wire::MessageType type, base::BytesView body) {
    if (m_core.options.peerFilter && !passesFilter(type, body)) {
        // A later packet may reuse the buffer, so the decoded form must not stay behind.
        takePredecoded(body);
        return;
    }
    if (!m_core.buffers.scratch.empty()) {
        m_core.buffers.scratch.clear();
    }
    switch (type) {
        case wire::MessageType::Ping:
            onPing(body);
            return;
        case wire::MessageType::IndirectPing:
            onIndirectPing(body);
            return;
        case wire::MessageType::Ack:
            onAck(body);
            return;
        case wire::MessageType::Nack:
            onNack(body);
            return;
        case wire::MessageType::Suspect:
            onSuspect(body);
            return;
        case wire::MessageType::Alive:
            onAlive(body);
            return;
        case wire::MessageType::Dead:
            onDead(body);
            return;
        case wire::MessageType::User:
            m_core.emit(
                MessageReceived{m_core.source, MessageTransport::Packet, base::toBytes(body)});
            return;
        case wire::MessageType::PushPull:
        case wire::MessageType::Compound:
        case wire::MessageType::Compress:
        case wire::MessageType::Encrypt:
        case wire::MessageType::HasCrc:
        case wire::MessageType::Err:
        case wire::MessageType::HasLabel:
            break;
    }
    onPacketFault(wire::PacketFault::UnknownType, base::phrase("message type not valid over UDP"),
                  body);
}

void PacketHandler::onPacketFault(wire::PacketFault fault, const base::LocalizedText& reason,
                                  base::BytesView) {
    const auto index = static_cast<std::size_t>(fault);
    if (index < m_core.counters.packetFaults.size()) {
        ++m_core.counters.packetFaults[index];
    }
    m_core.emitRejection(m_core.source,
                         base::phrase("packet dropped ({0}): {1}",
                                      std::string_view(wire::packetFaultName(fault)), reason));
}

void PacketHandler::reportUndecodable(wire::MessageType type, const base::LocalizedText& reason) {
    onPacketFault(
        wire::PacketFault::Undecodable,
        base::phrase("{0}: {1}",
                     std::string(wire::messageTypeName(static_cast<std::uint8_t>(type))), reason),
        {});
}

bool PacketHandler::checkSourceName(std::string_view sourceName) {
    if (m_core.options.requireNodeNames && sourceName.empty()) {
        m_core.emitRejection(
            m_core.source, base::phrase("ping ignored: the required source node name is missing"));
        return false;
    }
    return true;
}

void PacketHandler::onPing(base::BytesView body) {
    const auto ping = wire::decodePing(body, m_core.buffers.scratch);
    if (!ping) {
        reportUndecodable(wire::MessageType::Ping, ping.error().text);
        return;
    }
    if (!ping->node.empty() && !m_core.isSelf(ping->node)) {
        ++m_core.counters.misdirectedPings;
        return;
    }
    if (!checkSourceName(ping->sourceNode) || !m_core.canAnswer(*ping)) {
        return;
    }
    const base::Endpoint replyTo = replyAddress(ping->sourceAddr, ping->sourcePort, m_core.source);
    if (m_core.options.peerFilter) {
        m_core.options.peerFilter->handlePing(m_core.source, ping->sourceNode, replyTo);
    }
    m_core.recordResponder();
    if (m_updater.conflictingAddress() && !ping->node.empty() && !ping->sourceAddr.empty()) {
        // A peer sent a ping for the local node's name to this address, so that peer no longer
        // lists the name at another node's address. Clear the recorded name conflict.
        m_updater.updateNameConflict(m_core.options.advertise);
    }
    const std::optional<base::Bytes> payload = m_core.delegate.ackPayload();
    wire::Ack ack{ping->seqNo, std::nullopt};
    if (payload) {
        ack.payload = base::BytesView(*payload);
    }
    m_gossip.sendWithPiggyback(replyTo, wire::encoded(ack));
}

void PacketHandler::onIndirectPing(base::BytesView body) {
    const auto request = wire::decodeIndirectPing(body, m_core.buffers.scratch);
    if (!request) {
        reportUndecodable(wire::MessageType::IndirectPing, request.error().text);
        return;
    }
    const auto ip = base::IpAddress::fromBytes(request->target);
    const base::Endpoint target{ip ? ip->unmapped() : base::IpAddress{},
                                m_core.effectivePort(request->port)};
    if (!isSendable(target)) {
        m_core.emitRejection(m_core.source,
                             base::phrase("indirect ping dropped: invalid target address"));
        return;
    }
    if (!checkSourceName(request->sourceNode)) {
        return;
    }
    m_core.recordResponder();
    m_core.recordName(request->node);
    m_prober.relayPing(*request, target,
                       replyAddress(request->sourceAddr, request->sourcePort, m_core.source));
}

void PacketHandler::onAck(base::BytesView body) {
    const auto ack = wire::decodeAck(body, m_core.buffers.scratch);
    if (!ack) {
        reportUndecodable(wire::MessageType::Ack, ack.error().text);
        return;
    }
    m_prober.handleAck(ack->seqNo, ack->payload.value_or(base::BytesView{}));
}

void PacketHandler::onNack(base::BytesView body) {
    const auto nack = wire::decodeNack(body, m_core.buffers.scratch);
    if (!nack) {
        reportUndecodable(wire::MessageType::Nack, nack.error().text);
        return;
    }
    m_prober.handleNack(nack->seqNo);
}

void PacketHandler::onSuspect(base::BytesView body) {
    const auto suspect = wire::decodeSuspect(body, m_core.buffers.scratch);
    if (!suspect) {
        reportUndecodable(wire::MessageType::Suspect, suspect.error().text);
        return;
    }
    m_core.recordName(suspect->from);
    m_updater.handleSuspect(suspect->incarnation, suspect->node, suspect->from);
}

void PacketHandler::onDead(base::BytesView body) {
    const auto dead = wire::decodeDead(body, m_core.buffers.scratch);
    if (!dead) {
        reportUndecodable(wire::MessageType::Dead, dead.error().text);
        return;
    }
    m_core.recordName(dead->from);
    m_updater.handleDead(dead->incarnation, dead->node, dead->from);
}

void PacketHandler::prefetchMessages(std::span<const base::BytesView> messages) {
    // The alive messages of a compound packet are decoded in advance, so that their table rows can
    // be prefetched. Reuse the existing entries instead of clearing the vector. Entries from
    // predecodedEnd onward are stale.
    if (m_core.buffers.predecoded.size() < messages.size()) {
        m_core.buffers.predecoded.resize(messages.size());
    }
    m_core.buffers.predecodedNext = 0;
    m_core.buffers.predecodedEnd = 0;
    for (const base::BytesView message : messages) {
        if (message.empty() || message[0] != static_cast<std::uint8_t>(wire::MessageType::Alive)) {
            continue;
        }
        const base::BytesView body = message.subspan(1);
        PredecodedAlive& entry = m_core.buffers.predecoded[m_core.buffers.predecodedEnd];
        if (wire::fastDecodeAlive(body, entry.alive)) {
            entry.body = body.data();
            entry.hash = IdentityPool::hashName(entry.alive.node);
            m_core.table.pools()->identities.prefetchHash(entry.hash);
            ++m_core.buffers.predecodedEnd;
        }
    }
    for (std::size_t i = 0; i < m_core.buffers.predecodedEnd; ++i) {
        m_core.table.prefetch(m_core.buffers.predecoded[i].hash);
    }
}

const PredecodedAlive* PacketHandler::takePredecoded(base::BytesView body) {
    if (m_core.buffers.predecodedNext == m_core.buffers.predecodedEnd ||
        m_core.buffers.predecoded[m_core.buffers.predecodedNext].body != body.data()) {
        return nullptr;
    }
    return &m_core.buffers.predecoded[m_core.buffers.predecodedNext++];
}

void PacketHandler::onAlive(base::BytesView body) {
    if (const PredecodedAlive* predecoded = takePredecoded(body)) {
        processAlive(predecoded->alive,
                     m_core.table.find(predecoded->alive.node, predecoded->hash));
        return;
    }
    const auto alive = wire::decodeAlive(body, m_core.buffers.scratch);
    if (!alive) {
        reportUndecodable(wire::MessageType::Alive, alive.error().text);
        return;
    }
    processAlive(*alive, m_core.table.find(alive->node));
}

void PacketHandler::processAlive(const wire::Alive& alive, Slot row) {
    if (isStaleAlive(alive, row)) {
        ++m_core.counters.duplicates;
        return;
    }
    const auto ip = base::IpAddress::fromBytes(alive.addr);
    if (!ip) {
        m_core.emitRejection(
            m_core.source,
            base::phrase("alive message for \"{0}\" has an invalid address length ({1} bytes)",
                         alive.node, alive.addr.size()));
        return;
    }
    if (!m_core.options.allowed.allows(m_core.source.ip)) {
        m_core.emitRejection(
            m_core.source,
            base::phrase("alive message for \"{0}\" dropped: the sender is not in the allowlist",
                         alive.node));
        return;
    }
    if (!m_core.options.allowed.allows(*ip)) {
        m_core.emitRejection(
            m_core.source,
            base::phrase("alive message for \"{0}\" dropped: {1} is not in the allowlist",
                         alive.node, ip->toString()));
        return;
    }
    if (row == MemberTable::kNone && m_core.options.peerFilter &&
        !m_core.options.peerFilter->canAddNode(m_core.source,
                                               {*ip, m_core.effectivePort(alive.port)})) {
        return;
    }
    m_updater.handleAlive(row,
                          AliveUpdate{alive.incarnation, alive.node, *ip,
                                      m_core.effectivePort(alive.port), alive.meta, alive.vsn},
                          m_core.source, /*ticket=*/0);
}

bool PacketHandler::isStaleAlive(const wire::Alive& alive, Slot row) const {
    const bool isKnownPeer = row != MemberTable::kNone && row != m_core.self;
    if (!isKnownPeer || m_core.options.allowed.isRestricted() ||
        alive.incarnation > m_core.table.incarnation(row)) {
        return false;
    }
    const Identity& known = m_core.table.identity(row);
    return m_core.effectivePort(alive.port) == known.port() &&
           base::equal(known.ipBytes(), alive.addr);
}

}  // namespace swimscope::swim
