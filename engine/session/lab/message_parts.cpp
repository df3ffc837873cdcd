#include "engine/session/lab/message_parts.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/session/limits.h"
#include "engine/wire/message_codec.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::session {

namespace {

using base::phrase;
using base::verbatim;

std::string addressText(base::BytesView ip, std::uint16_t port) {
    const auto address = base::IpAddress::fromBytes(ip);
    return address ? base::Endpoint{*address, port}.toString() : base::toHex(ip);
}

std::string payloadText(base::BytesView bytes) {
    constexpr std::size_t kMaxBytes = 64;
    const base::BytesView prefix = bytes.first(std::min(bytes.size(), kMaxBytes));
    const bool plain =
        std::ranges::all_of(prefix, [](std::uint8_t byte) { return byte >= 0x20 && byte < 0x7f; });
    std::string text = plain ? std::string(base::asText(prefix)) : base::toHex(prefix);
    return bytes.size() > kMaxBytes ? text + " (" + std::to_string(bytes.size()) + " bytes)" : text;
}

using Fields = std::vector<std::pair<base::Phrase, base::Phrase>>;

Fields describeFields(const wire::Ping& ping) {
    return {{phrase("sequence number"), verbatim(std::to_string(ping.seqNo))},
            {phrase("node"), verbatim(std::string(ping.node))},
            {phrase("from"), verbatim(std::string(ping.sourceNode))}};
}
Fields describeFields(const wire::IndirectPing& ping) {
    return {{phrase("sequence number"), verbatim(std::to_string(ping.seqNo))},
            {phrase("node"), verbatim(std::string(ping.node))},
            {phrase("address"), verbatim(addressText(ping.target, ping.port))},
            {phrase("nack requested"), ping.nack ? phrase("yes") : phrase("no")},
            {phrase("from"), verbatim(std::string(ping.sourceNode))}};
}
Fields describeFields(const wire::Ack& ack) {
    Fields fields{{phrase("sequence number"), verbatim(std::to_string(ack.seqNo))}};
    if (ack.payload && !ack.payload->empty()) {
        fields.emplace_back(phrase("payload"), verbatim(payloadText(*ack.payload)));
    }
    return fields;
}
Fields describeFields(const wire::Nack& nack) {
    return {{phrase("sequence number"), verbatim(std::to_string(nack.seqNo))}};
}
Fields describeFields(const wire::Suspect& suspect) {
    return {{phrase("node"), verbatim(std::string(suspect.node))},
            {phrase("incarnation"), verbatim(std::to_string(suspect.incarnation))},
            {phrase("from"), verbatim(std::string(suspect.from))}};
}
Fields describeFields(const wire::Dead& dead) {
    return {{phrase("node"), verbatim(std::string(dead.node))},
            {phrase("incarnation"), verbatim(std::to_string(dead.incarnation))},
            {phrase("from"), verbatim(std::string(dead.from))}};
}
Fields describeFields(const wire::Alive& alive) {
    Fields fields{{phrase("node"), verbatim(std::string(alive.node))},
                  {phrase("incarnation"), verbatim(std::to_string(alive.incarnation))},
                  {phrase("address"), verbatim(addressText(alive.addr, alive.port))}};
    if (!alive.meta.empty()) {
        fields.emplace_back(phrase("metadata"), verbatim(payloadText(alive.meta)));
    }
    return fields;
}

class PartCollector final : public wire::PacketSink {
public:
    void onMessage(wire::MessageType type, base::BytesView body) override {
        switch (type) {
            case wire::MessageType::Ping:
                return add(type, wire::decodePing(body, m_scratch));
            case wire::MessageType::IndirectPing:
                return add(type, wire::decodeIndirectPing(body, m_scratch));
            case wire::MessageType::Ack:
                return add(type, wire::decodeAck(body, m_scratch));
            case wire::MessageType::Nack:
                return add(type, wire::decodeNack(body, m_scratch));
            case wire::MessageType::Suspect:
                return add(type, wire::decodeSuspect(body, m_scratch));
            case wire::MessageType::Dead:
                return add(type, wire::decodeDead(body, m_scratch));
            case wire::MessageType::Alive:
                return add(type, wire::decodeAlive(body, m_scratch));
            default:
                append({verbatim(wire::messageTypeName(static_cast<std::uint8_t>(type))),
                        {{phrase("payload"), verbatim(payloadText(body))}}});
        }
    }
    void onPacketFault(wire::PacketFault fault, const base::LocalizedText& reason,
                       base::BytesView) override {
        append({phrase("malformed"), {{verbatim(wire::packetFaultName(fault)), reason.phrase()}}});
    }

    std::vector<DecodedMessage> parts;

private:
    template <typename T>
    void add(wire::MessageType type, const base::Result<T>& read) {
        if (read) {
            append({verbatim(wire::messageTypeName(static_cast<std::uint8_t>(type))),
                    describeFields(*read)});
        } else {
            append({phrase("malformed"), {{phrase("reason"), read.error().phrase()}}});
        }
    }
    void append(DecodedMessage part) {
        if (parts.size() < kMaxMessageParts) {
            parts.push_back(std::move(part));
        }
    }

    wire::Scratch m_scratch;
};

}  // namespace

std::vector<DecodedMessage> decodeMessageParts(base::BytesView packet,
                                               const wire::Security& security) {
    PartCollector parts;
    wire::PacketDecoder decoder;
    decoder.decode(packet, security, parts);
    return std::move(parts.parts);
}

}  // namespace swimscope::session
