#include "engine/monitor/capture/packet_kind.h"

#include <algorithm>

#include "engine/monitor/capture/packet.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::capture {

namespace {

bool isLeave(base::BytesView deadBody) {
    wire::Scratch scratch;
    const auto dead = wire::decodeDead(deadBody, scratch);
    return dead && dead->from == dead->node;
}

PacketKind classifyMessage(const Part& message) {
    switch (message.messageType()) {
        case wire::MessageType::Ping:
        case wire::MessageType::Ack:
            return PacketKind::Probe;
        case wire::MessageType::IndirectPing:
        case wire::MessageType::Nack:
            return PacketKind::IndirectProbe;
        case wire::MessageType::PushPull:
            return PacketKind::PushPull;
        case wire::MessageType::Alive:
            return PacketKind::Alive;
        case wire::MessageType::User:
            return PacketKind::User;
        case wire::MessageType::Suspect:
            return PacketKind::Suspect;
        case wire::MessageType::Dead:
            return isLeave(message.messageBody()) ? PacketKind::Leave : PacketKind::Dead;
        default:
            return PacketKind::Error;
    }
}

}  // namespace

PacketKind classify(const Packet& packet) {
    PacketKind kind = PacketKind::Unknown;
    for (const Part& part : packet.parts) {
        if (!part.error.empty()) {
            return PacketKind::Error;
        }
        if (part.kind == Part::Kind::Message) {
            kind = std::max(kind, classifyMessage(part));
        }
    }
    return kind;
}

bool isRoutine(const Packet& packet) {
    return classify(packet) <= PacketKind::PushPull;
}

}  // namespace swimscope::capture
