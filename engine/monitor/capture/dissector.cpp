#include "engine/monitor/capture/dissector.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/monitor/capture/limits.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::capture {

namespace {

using Kind = Part::Kind;

/// The byte with which a dialer selects a stream in the TCP transport of dskit. No memberlist
/// request starts with it.
constexpr std::uint8_t kDskitStreamType = 2;

Kind toPartKind(wire::Layer layer) {
    switch (layer) {
        case wire::Layer::Label:
            return Kind::Label;
        case wire::Layer::Encryption:
            return Kind::Encryption;
        case wire::Layer::Checksum:
            return Kind::Checksum;
        case wire::Layer::Compression:
            return Kind::Compression;
        case wire::Layer::Compound:
            break;
    }
    return Kind::Compound;
}

Kind findFailedLayer(wire::PacketFault fault) {
    switch (fault) {
        case wire::PacketFault::BadLabel:
            return Kind::Label;
        case wire::PacketFault::Undecryptable:
            return Kind::Encryption;
        case wire::PacketFault::BadCrc:
            return Kind::Checksum;
        case wire::PacketFault::BadCompress:
            return Kind::Compression;
        case wire::PacketFault::BadCompound:
        case wire::PacketFault::TooDeep:
            return Kind::Compound;
        default:
            return Kind::Message;
    }
}

Kind findFailedLayer(wire::StreamFault fault) {
    switch (fault) {
        case wire::StreamFault::BadLabel:
            return Kind::Label;
        case wire::StreamFault::Undecryptable:
        case wire::StreamFault::NotEncrypted:
        case wire::StreamFault::EncryptedWithoutKey:
            return Kind::Encryption;
        case wire::StreamFault::BadCompress:
            return Kind::Compression;
        default:
            return Kind::Message;
    }
}

template <auto kDecode>
base::Phrase findDecodeError(base::BytesView body) {
    wire::Scratch scratch;
    const auto message = kDecode(body, scratch);
    return message ? base::Phrase() : message.error().phrase();
}

base::Phrase validateBody(wire::MessageType type, base::BytesView body) {
    switch (type) {
        case wire::MessageType::Ping:
            return findDecodeError<wire::decodePing>(body);
        case wire::MessageType::IndirectPing:
            return findDecodeError<wire::decodeIndirectPing>(body);
        case wire::MessageType::Ack:
            return findDecodeError<wire::decodeAck>(body);
        case wire::MessageType::Nack:
            return findDecodeError<wire::decodeNack>(body);
        case wire::MessageType::Suspect:
            return findDecodeError<wire::decodeSuspect>(body);
        case wire::MessageType::Alive:
            return findDecodeError<wire::decodeAlive>(body);
        case wire::MessageType::Dead:
            return findDecodeError<wire::decodeDead>(body);
        default:
            return {};
    }
}

/// Builds the parts of one packet.
class PartCollector final : public wire::PacketSink {
public:
    explicit PartCollector(base::BytesView packet) {
        constexpr std::size_t kUsualParts = 5;
        m_parts.reserve(kUsualParts);
        m_open.reserve(kUsualParts);
        m_open.push_back(addPart(Kind::Packet, packet));
    }

    void enterLayer(wire::Layer layer, base::BytesView bytes) override {
        m_open.push_back(addPart(toPartKind(layer), bytes));
        if (layer == wire::Layer::Encryption) {
            m_isDecrypted = true;
        }
    }
    void leaveLayer() override { m_open.pop_back(); }
    void onMessage(wire::MessageType type, base::BytesView body) override {
        base::Bytes message(1 + body.size(), static_cast<std::uint8_t>(type));
        std::ranges::copy(body, message.begin() + 1);
        if (base::Phrase error = validateBody(type, body); !error.empty()) {
            addFailure(Kind::Message, message, std::move(error));
            return;
        }
        addMessage(message, type == wire::MessageType::User ? body : base::BytesView());
    }
    void onPacketFault(wire::PacketFault fault, const base::LocalizedText& reason,
                       base::BytesView bytes) override {
        addFailure(findFailedLayer(fault), bytes, reason.phrase());
    }

    /// `userPayload` is empty unless `message` is a user message.
    void addMessage(base::BytesView message, base::BytesView userPayload) {
        addPart(Kind::Message, message);
        if (payload::containsKeys(userPayload) || base::containsKnownKey(base::asText(message))) {
            withholdLastPart();
        }
    }
    void addFailure(Kind kind, base::BytesView bytes, base::Phrase error) {
        m_parts[addPart(kind, bytes)].error = std::move(error);
        if (m_isDecrypted || base::containsKnownKey(base::asText(bytes))) {
            withholdLastPart();
        }
    }
    std::vector<Part> takeParts() { return std::move(m_parts); }

private:
    std::size_t addPart(Kind kind, base::BytesView bytes) {
        // The last part of the budget is kept for the messages, which the enclosing layers repeat.
        const std::size_t reserve = kind == Kind::Message ? 0 : kMaxPartBytes;
        const std::size_t kept =
            std::min({bytes.size(), kMaxPartBytes, m_budget - std::min(m_budget, reserve)});
        m_budget -= kept;
        m_parts.push_back({kind, static_cast<std::uint8_t>(m_open.size()), bytes.size(),
                           base::toBytes(bytes.first(kept))});
        return m_parts.size() - 1;
    }
    void withholdLastPart() {
        const auto withhold = [](Part& part) {
            part.bytes = {};
            part.isWithheld = true;
        };
        withhold(m_parts.back());
        for (const std::size_t index : m_open) {
            withhold(m_parts[index]);
        }
    }

    std::vector<Part> m_parts;
    /// Indexes of the parts that enclose the next one.
    std::vector<std::size_t> m_open;
    std::size_t m_budget = kMaxPacketBytes;
    bool m_isDecrypted = false;
};

std::vector<Part> decodeDatagram(base::BytesView bytes, const wire::Security& security) {
    PartCollector collector(bytes);
    // Keeps its buffers.
    thread_local wire::PacketDecoder decoder;
    decoder.decode(bytes, security, collector);
    return collector.takeParts();
}

}  // namespace

bool isRejected(const std::vector<Part>& parts) {
    return std::ranges::any_of(parts, [](const Part& part) { return !part.error.empty(); });
}

std::vector<Part> dissectDatagram(base::BytesView bytes, const wire::Security& security) {
    std::vector<Part> parts = decodeDatagram(bytes, security);
    if (security.verifyIncoming || !security.encryptionEnabled() || !isRejected(parts)) {
        return parts;
    }
    // A packet that is not valid plaintext either has most likely failed to decrypt.
    wire::Security strict = security;
    strict.verifyIncoming = true;
    return decodeDatagram(bytes, strict);
}

std::vector<Part> dissectStream(base::BytesView bytes, StreamSide sender,
                                const wire::Security& security, bool keepsWholeMessage) {
    using Decoder = wire::StreamDecoder;
    PartCollector collector(bytes);
    const bool isRequest = sender == StreamSide::Dialer;
    const bool isDskit = isRequest && !bytes.empty() && bytes.front() == kDskitStreamType;
    Decoder decoder(security, isRequest ? Decoder::Role::Acceptor : Decoder::Role::Dialer,
                    Decoder::NodeParsing::Deferred);
    decoder.feed(bytes.subspan(isDskit ? 1 : 0));
    const bool isDecoded = decoder.endOfInput() == Decoder::Progress::Done;

    const wire::StreamUnwrapper& layers = decoder.layers();
    if (!layers.labelHeader().empty()) {
        collector.enterLayer(wire::Layer::Label, layers.labelHeader());
        collector.leaveLayer();
    }
    base::BytesView inner = layers.afterLabel();
    if (layers.keyIndex()) {
        collector.enterLayer(wire::Layer::Encryption, std::exchange(inner, layers.decrypted()));
    }
    if (layers.wasCompressed()) {
        collector.enterLayer(wire::Layer::Compression, std::exchange(inner, layers.message()));
    }
    if (isDecoded) {
        const auto* user = std::get_if<wire::UserMessage>(&decoder.message());
        collector.addMessage(inner, user ? user->bytes : base::BytesView());
    } else {
        collector.addFailure(findFailedLayer(decoder.fault()), inner,
                             decoder.faultReason().phrase());
    }
    std::vector<Part> parts = collector.takeParts();
    if (keepsWholeMessage && isDecoded && !parts.back().isWithheld) {
        parts.back().bytes = base::toBytes(inner);
    }
    return parts;
}

}  // namespace swimscope::capture
