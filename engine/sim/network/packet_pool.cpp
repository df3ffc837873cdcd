#include "engine/sim/network/packet_pool.h"

#include <algorithm>
#include <utility>

#include "engine/wire/message.h"

namespace swimscope::sim {

std::uint32_t PacketPool::insert(InFlightPacket packet) {
    packet.serial = ++m_serial;
    if (m_free.empty()) {
        m_slots.push_back(std::move(packet));
        return static_cast<std::uint32_t>(m_slots.size() - 1);
    }
    const std::uint32_t slot = m_free.back();
    m_free.pop_back();
    m_slots[slot] = std::move(packet);
    return slot;
}

InFlightPacket PacketPool::take(std::uint32_t slot) {
    InFlightPacket packet = std::move(m_slots[slot]);
    m_slots[slot].serial = 0;
    m_free.push_back(slot);
    return packet;
}

const InFlightPacket* PacketPool::find(std::uint64_t serial) const {
    for (const InFlightPacket& packet : m_slots) {
        if (packet.serial == serial && serial != 0) {
            return &packet;
        }
    }
    return nullptr;
}

const char* messageKindName(MessageKind kind) {
    switch (kind) {
        case MessageKind::Ping:
            return "ping";
        case MessageKind::IndirectPing:
            return "indirect ping";
        case MessageKind::Ack:
            return "ack";
        case MessageKind::Nack:
            return "nack";
        case MessageKind::Suspect:
            return "suspect";
        case MessageKind::Alive:
            return "alive";
        case MessageKind::Dead:
            return "dead";
        case MessageKind::User:
            return "user message";
        case MessageKind::Gossip:
            return "gossip";
        case MessageKind::Stream:
            return "stream";
        case MessageKind::Opaque:
            return "opaque";
    }
    return "opaque";
}

MessageKind classifyPacket(base::BytesView bytes) {
    using wire::MessageType;
    constexpr std::size_t kCrcHeader = 5;
    constexpr std::size_t kLabelHeader = 2;
    if (bytes.size() > kLabelHeader && bytes[0] == static_cast<int>(MessageType::HasLabel)) {
        bytes = bytes.subspan(std::min<std::size_t>(bytes.size(), kLabelHeader + bytes[1]));
    }
    if (bytes.size() > kCrcHeader && bytes[0] == static_cast<int>(MessageType::HasCrc)) {
        bytes = bytes.subspan(kCrcHeader);
    }
    // A plaintext message is a type byte followed by a msgpack map. An encrypted one starts with 0
    // or 1 followed by random bytes.
    const auto isMap = [](std::uint8_t byte) { return byte >= 0x80 && byte <= 0x8f; };
    if (bytes.size() < 2) {
        return MessageKind::Opaque;
    }
    const bool map = isMap(bytes[1]);
    switch (static_cast<MessageType>(bytes[0])) {
        case MessageType::Ping:
            return map ? MessageKind::Ping : MessageKind::Opaque;
        case MessageType::IndirectPing:
            return map ? MessageKind::IndirectPing : MessageKind::Opaque;
        case MessageType::Ack:
            return MessageKind::Ack;
        case MessageType::Nack:
            return MessageKind::Nack;
        case MessageType::Suspect:
            return MessageKind::Suspect;
        case MessageType::Alive:
            return MessageKind::Alive;
        case MessageType::Dead:
            return MessageKind::Dead;
        case MessageType::User:
            return MessageKind::User;
        case MessageType::Compound: {
            // Classify a ping or ack with piggybacked gossip by its first message.
            const std::size_t first = 2 + 2 * static_cast<std::size_t>(bytes[1]);
            if (first + 1 < bytes.size() && bytes[first] <= 2 && isMap(bytes[first + 1])) {
                return classifyPacket(bytes.subspan(first));
            }
            return MessageKind::Gossip;
        }
        case MessageType::PushPull:
        case MessageType::Compress:
        case MessageType::Encrypt:
        case MessageType::HasCrc:
        case MessageType::Err:
        case MessageType::HasLabel:
            break;
    }
    return MessageKind::Opaque;
}

}  // namespace swimscope::sim
