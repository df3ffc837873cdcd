#include "engine/monitor/session/demo/packet_contents.h"

#include <utility>

#include "engine/node/wire/packet_codec.h"

namespace swimscope::session {

namespace {

struct PacketContentsReader final : wire::PacketSink {
    void onMessage(wire::MessageType type, base::BytesView body) override;
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}

    PacketContents contents;
    wire::Scratch scratch;
};

void PacketContentsReader::onMessage(wire::MessageType type, base::BytesView body) {
    scratch.clear();
    if (type == wire::MessageType::User) {
        contents.userMessages.push_back(base::toBytes(body));
    } else if (type == wire::MessageType::Alive) {
        if (const auto alive = wire::decodeAlive(body, scratch)) {
            contents.updates.push_back(
                {std::string(alive->node), swim::State::Alive, alive->incarnation});
        }
    } else if (type == wire::MessageType::Dead) {
        if (const auto dead = wire::decodeDead(body, scratch)) {
            const auto state = dead->from == dead->node ? swim::State::Left : swim::State::Dead;
            contents.updates.push_back({std::string(dead->node), state, dead->incarnation});
        }
    } else if (type == wire::MessageType::IndirectPing) {
        contents.hasProbe = true;
        if (const auto request = wire::decodeIndirectPing(body, scratch)) {
            contents.pingReqTarget = request->node;
        }
    } else if (type != wire::MessageType::Suspect) {
        contents.hasProbe = true;
    }
}

}  // namespace

PacketContents PacketContents::decode(base::BytesView packet, const wire::Security& security) {
    PacketContentsReader reader;
    wire::PacketDecoder(wire::kMaxDatagram).decode(packet, security, reader);
    return std::move(reader.contents);
}

}  // namespace swimscope::session
