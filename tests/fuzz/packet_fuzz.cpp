#include "engine/node/wire/packet_codec.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

namespace swimscope::fuzz {
namespace {

/// Decodes each message as a node would and checks that re-encoding it yields a stable, decodable
/// result.
class DecodingSink : public wire::PacketSink {
public:
    void onMessage(wire::MessageType type, base::BytesView body) override {
        m_scratch.clear();
        switch (type) {
            case wire::MessageType::Ping:
                return checkRoundTrip(wire::decodePing, body);
            case wire::MessageType::IndirectPing:
                return checkRoundTrip(wire::decodeIndirectPing, body);
            case wire::MessageType::Ack:
                return checkRoundTrip(wire::decodeAck, body);
            case wire::MessageType::Nack:
                return checkRoundTrip(wire::decodeNack, body);
            case wire::MessageType::Suspect:
                return checkRoundTrip(wire::decodeSuspect, body);
            case wire::MessageType::Dead:
                return checkRoundTrip(wire::decodeDead, body);
            case wire::MessageType::Alive:
                return checkRoundTrip(wire::decodeAlive, body);
            case wire::MessageType::User:
                return touch(body);
            default:
                require(false);
        }
    }
    void onPacketFault(wire::PacketFault, const base::LocalizedText& reason,
                       base::BytesView bytes) override {
        require(!reason.empty());
        touch(bytes);
    }

private:
    template <typename Decode>
    void checkRoundTrip(Decode decode, base::BytesView body) {
        const auto first = decode(body, m_scratch);
        if (!first) {
            return;
        }
        const base::Bytes written = wire::encoded(*first);
        const auto second = decode(base::BytesView(written).subspan(1), m_scratch);
        require(static_cast<bool>(second));
        require(wire::encoded(*second) == written);
    }

    wire::Scratch m_scratch;
};

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(packet) {
    using namespace swimscope;
    static wire::PacketDecoder decoder;
    fuzz::DecodingSink sink;
    for (const wire::Security& security : fuzz::securities()) {
        decoder.decode({data, size}, security, sink);
    }
    return 0;
}
