#include "engine/simulator/lab/scene/packet_decoder.h"

#include <algorithm>

#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::lab {

namespace {

using PacketKind = Packet::Kind;

/// Fills a Packet from the messages of a UDP packet.
class PacketBuilder final : public wire::PacketSink {
public:
    PacketBuilder(const sim::Cluster& cluster, Packet& packet)
        : m_cluster(cluster), m_packet(packet) {}

    void onMessage(wire::MessageType type, base::BytesView body) override {
        using enum wire::MessageType;
        wire::Scratch scratch;
        if (type == Ping) {
            m_packet.kind = PacketKind::Ping;
        } else if (type == Nack) {
            m_packet.kind = PacketKind::Nack;
        } else if (type == IndirectPing) {
            m_packet.kind = PacketKind::PingReq;
            m_packet.target = m_cluster.find(wire::decodeIndirectPing(body, scratch)->node);
        } else if (type == Ack) {
            m_packet.kind = PacketKind::Ack;
            m_packet.ackPayload =
                base::asText(wire::decodeAck(body, scratch)->payload.value_or(base::BytesView()));
        } else if (type == User) {
            m_packet.data.push_back(DataRecord::decode(base::asText(body)));
        } else if (type == Alive) {
            const auto alive = wire::decodeAlive(body, scratch);
            addUpdate(*alive, swim::State::Alive).meta = base::asText(alive->meta);
        } else if (type == Suspect) {
            const auto suspect = wire::decodeSuspect(body, scratch);
            addUpdate(*suspect, swim::State::Suspect).suspectedBy = m_cluster.find(suspect->from);
        } else if (type == Dead) {
            const auto dead = wire::decodeDead(body, scratch);
            addUpdate(*dead, dead->node == dead->from ? swim::State::Left : swim::State::Dead);
        }
    }
    /// Only simulated nodes send these packets, so they are always valid.
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}

private:
    template <typename Message>
    Entry& addUpdate(const Message& message, swim::State state) {
        return m_packet.updates.emplace_back(
            Entry{m_cluster.find(message.node), state, message.incarnation});
    }

    const sim::Cluster& m_cluster;
    Packet& m_packet;
};

void markAsPushPull(const sim::Host& sender, Packet& packet) {
    packet.kind = PacketKind::PushPull;
    if (const auto& store = sender.application().store) {
        packet.data = store->listRecords();
    }
}

/// Returns false if the end of a connection with this role does not accept the bytes.
bool tryDecodeStream(const sim::Host& sender, base::BytesView bytes, wire::StreamDecoder::Role role,
                     Packet& packet) {
    const wire::Security& security = sender.node().security();
    wire::StreamDecoder decoder(security, role);
    if (role == wire::StreamDecoder::Role::Acceptor) {
        // The label header is a separate write.
        decoder.feed(wire::encodeLabelHeader(security));
    }
    if (decoder.feed(bytes) != wire::StreamDecoder::Progress::Done) {
        return false;
    }
    if (const auto* user = std::get_if<wire::UserMessage>(&decoder.message())) {
        packet.kind = PacketKind::Message;
        packet.data.push_back(DataRecord::decode(base::asText(user->bytes)));
    } else if (std::holds_alternative<wire::PushPull>(decoder.message())) {
        markAsPushPull(sender, packet);
    } else if (std::holds_alternative<wire::Ping>(decoder.message())) {
        packet.kind = PacketKind::Ping;
    } else if (std::holds_alternative<wire::Ack>(decoder.message())) {
        packet.kind = PacketKind::Ack;
    }
    return true;
}

void decodeTcpMessage(const sim::Host& sender, const sim::MessageView& message, Packet& packet) {
    using Role = wire::StreamDecoder::Role;
    const bool isPassedInMemory = message.bytes.empty() && message.size > 0;
    if (isPassedInMemory) {
        markAsPushPull(sender, packet);
        return;
    }
    packet.kind = PacketKind::Connect;
    if (!tryDecodeStream(sender, message.bytes, Role::Acceptor, packet)) {
        tryDecodeStream(sender, message.bytes, Role::Dialer, packet);
    }
}

}  // namespace

Packet decodePacket(const sim::Cluster& cluster, const sim::MessageView& message) {
    Packet packet;
    packet.serial = message.serial;
    packet.isTcp = message.transport == sim::Transport::Stream;
    packet.isRetransmission = message.isRetransmission;
    packet.from = message.from;
    packet.to = message.to;
    packet.sent = message.sent;
    packet.arrival = message.arrival;
    packet.size = message.size;
    const sim::Host& sender = cluster.host(message.from);
    if (packet.isTcp) {
        decodeTcpMessage(sender, message, packet);
    } else {
        PacketBuilder builder(cluster, packet);
        wire::PacketDecoder().decode(message.bytes, sender.node().security(), builder);
    }
    return packet;
}

bool concernsNode(const Packet& packet, HostId host) {
    if (host == kNoHost) {
        return true;
    }
    const bool isParticipant = packet.from == host || packet.to == host || packet.target == host;
    return isParticipant || !packet.data.empty() ||
           std::ranges::count(packet.updates, host, &Entry::subject) > 0;
}

}  // namespace swimscope::lab
