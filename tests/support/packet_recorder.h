#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/node/wire/packet_codec.h"

namespace swimscope::test {

/// Records the messages (with their type byte restored) and faults that a packet decoder delivers.
class PacketRecorder : public wire::PacketSink {
public:
    void onMessage(wire::MessageType type, base::BytesView body) override {
        base::Bytes bytes{static_cast<std::uint8_t>(type)};
        bytes.insert(bytes.end(), body.begin(), body.end());
        messages.push_back(std::move(bytes));
    }
    void onPacketFault(wire::PacketFault fault, const base::LocalizedText&,
                       base::BytesView) override {
        faults.push_back(fault);
    }

    std::vector<base::Bytes> messages;
    std::vector<wire::PacketFault> faults;
};

/// Decodes one packet and returns its messages and faults.
inline PacketRecorder decodePacket(base::BytesView datagram, const wire::Security& security) {
    PacketRecorder recorder;
    wire::PacketDecoder().decode(datagram, security, recorder);
    return recorder;
}

}  // namespace swimscope::test
