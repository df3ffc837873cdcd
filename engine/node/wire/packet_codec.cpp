#include "engine/node/wire/packet_codec.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/checksum.h"
#include "engine/node/wire/cipher.h"
#include "engine/node/wire/foreign.h"
#include "engine/node/wire/label.h"
#include "engine/node/wire/lzw.h"

namespace swimscope::wire {

namespace {

bool isType(base::BytesView message, MessageType type) {
    return !message.empty() && message[0] == static_cast<std::uint8_t>(type);
}

/// Compression never shrinks a packet of this size or smaller, such as a bare ack. Such a packet
/// needs at least seven LZW codes, which take 11 bytes together with the clear and end codes. The
/// compress message adds another 13 bytes.
constexpr std::size_t kMinCompressibleSize = 24;

/// Replaces the packet with its compressed form if that is smaller.
void compressIfSmaller(base::Bytes& packet) {
    if (packet.size() <= kMinCompressibleSize) {
        return;
    }
    base::Bytes compressed;
    lzwCompress(packet, compressed);
    base::Bytes wrapped = encoded(Compress{0, compressed});
    if (wrapped.size() < packet.size()) {
        packet = std::move(wrapped);
    }
}

void prependCrc(base::Bytes& packet) {
    std::uint32_t crc = base::crc32(packet);
    packet.insert(packet.begin(), kCrcHeader, 0);
    packet[0] = static_cast<std::uint8_t>(MessageType::HasCrc);
    for (std::size_t i = kCrcHeader - 1; i > 0; --i, crc >>= 8) {
        packet[i] = static_cast<std::uint8_t>(crc);
    }
}

/// Packs the messages, as a compound if there are several. Returns empty bytes if there are none.
base::Bytes packMessages(std::span<const base::BytesView> messages) {
    messages = messages.first(std::min(messages.size(), kMaxCompoundPartsSent));
    if (messages.empty()) {
        return {};
    }
    return messages.size() == 1 ? base::toBytes(messages[0]) : makeCompound(messages);
}

}  // namespace

const char* packetFaultName(PacketFault fault) {
    switch (fault) {
        case PacketFault::Empty:
            return "empty";
        case PacketFault::BadLabel:
            return "bad label";
        case PacketFault::Undecryptable:
            return "undecryptable";
        case PacketFault::BadCrc:
            return "bad checksum";
        case PacketFault::BadCompound:
            return "bad compound";
        case PacketFault::BadCompress:
            return "bad compression";
        case PacketFault::TooDeep:
            return "nested too deeply";
        case PacketFault::UnknownType:
            return "unknown type";
        case PacketFault::Undecodable:
            return "undecodable";
    }
    return "unknown";
}

void PacketDecoder::decode(base::BytesView datagram, const Security& security, PacketSink& sink) {
    m_inflatedTotal = 0;
    m_partsTotal = 0;
    if (datagram.empty()) {
        sink.onPacketFault(PacketFault::Empty, base::phrase("empty packet"), datagram);
        return;
    }
    if (const auto other = detectForeignProtocol(datagram)) {
        sink.onPacketFault(PacketFault::UnknownType, *other, datagram);
        return;
    }
    const LabelCheck label = checkLabel(datagram, security);
    if (label.verdict != LabelCheck::Verdict::Accepted) {
        const bool truncated = label.verdict == LabelCheck::Verdict::NeedMore;
        sink.onPacketFault(
            PacketFault::BadLabel,
            truncated ? base::LocalizedText(base::phrase("truncated label header")) : label.reason,
            datagram);
        return;
    }
    if (label.headerLength > 0) {
        sink.enterLayer(Layer::Label, datagram.first(label.headerLength));
        sink.leaveLayer();
    }
    base::BytesView rest = datagram.subspan(label.headerLength);
    if (security.encryptionEnabled() && !decrypt(rest, security, sink)) {
        return;
    }
    if (isType(rest, MessageType::HasCrc) && rest.size() >= kCrcHeader) {
        if (base::readBigEndian(rest.subspan(1, kCrcHeader - 1)) !=
            base::crc32(rest.subspan(kCrcHeader))) {
            sink.onPacketFault(PacketFault::BadCrc, base::phrase("checksum mismatch"), rest);
            return;
        }
        sink.enterLayer(Layer::Checksum, rest);
        rest = rest.subspan(kCrcHeader);
    }
    unwrap(rest, 0, sink);
}

bool PacketDecoder::decrypt(base::BytesView& rest, const Security& security, PacketSink& sink) {
    m_plain.clear();
    const auto opened =
        decryptWithKeyring(security.keyring, rest, base::asBytes(security.label), m_plain);
    if (opened) {
        sink.enterLayer(Layer::Encryption, rest);
        rest = m_plain;
        return true;
    }
    // Accept plaintext while encryption is being rolled out in a running cluster.
    if (!security.verifyIncoming) {
        return true;
    }
    sink.onPacketFault(PacketFault::Undecryptable, opened.error().text, rest);
    return false;
}

void PacketDecoder::unwrap(base::BytesView message, std::size_t depth, PacketSink& sink) {
    if (message.empty()) {
        sink.onPacketFault(PacketFault::Empty, base::phrase("missing message type byte"), message);
        return;
    }
    const auto type = static_cast<MessageType>(message[0]);
    switch (type) {
        case MessageType::Ping:
        case MessageType::IndirectPing:
        case MessageType::Ack:
        case MessageType::Nack:
        case MessageType::Suspect:
        case MessageType::Alive:
        case MessageType::Dead:
        case MessageType::User:
            sink.onMessage(type, message.subspan(1));
            return;
        case MessageType::Compound:
        case MessageType::Compress:
            if (depth == kMaxUnwrapDepth) {
                sink.onPacketFault(PacketFault::TooDeep,
                                   base::phrase("too many nested compound or compressed messages"),
                                   message);
            } else if (type == MessageType::Compound) {
                unwrapCompound(message, depth, sink);
            } else {
                unwrapCompressed(message, depth, sink);
            }
            return;
        default:
            sink.onPacketFault(
                PacketFault::UnknownType,
                base::phrase("unexpected message type {0} ({1}) in a UDP packet", message[0],
                             std::string_view(messageTypeName(message[0]))),
                message);
    }
}

void PacketDecoder::unwrapCompound(base::BytesView message, std::size_t depth, PacketSink& sink) {
    std::vector<base::BytesView>& parts = m_parts[depth];
    const auto truncatedParts = splitCompound(message.subspan(1), parts);
    if (!truncatedParts) {
        sink.onPacketFault(PacketFault::BadCompound, truncatedParts.error().text, message);
        return;
    }
    if (parts.size() > kMaxPacketMessages - m_partsTotal) {
        sink.onPacketFault(PacketFault::BadCompound,
                           base::phrase("more than {0} messages in one packet", kMaxPacketMessages),
                           message);
        return;
    }
    m_partsTotal += parts.size();
    sink.enterLayer(Layer::Compound, message);
    sink.prefetchMessages(parts);
    auto part = parts.begin();
    for (; part != parts.end() && m_inflatedTotal < m_maxInflated; ++part) {
        unwrap(*part, depth + 1, sink);
    }
    sink.prefetchMessages({});
    if (part == parts.end() && *truncatedParts > 0) {
        sink.onPacketFault(
            PacketFault::BadCompound,
            base::phrase("compound message truncated (missing parts: {0})", *truncatedParts),
            message);
    }
    sink.leaveLayer();
}

void PacketDecoder::unwrapCompressed(base::BytesView message, std::size_t depth, PacketSink& sink) {
    m_scratch.clear();
    const auto compress = decodeCompress(message.subspan(1), m_scratch);
    if (!compress) {
        sink.onPacketFault(PacketFault::BadCompress, compress.error().text, message);
        return;
    }
    if (compress->algo != 0) {
        sink.onPacketFault(PacketFault::BadCompress, base::phrase("unknown compression algorithm"),
                           message);
        return;
    }
    base::Bytes& inflated = m_inflated[depth];
    inflated.clear();
    std::size_t written = 0;
    const LzwResult result =
        lzwDecompress(compress->buf, m_maxInflated - m_inflatedTotal, inflated, written);
    // The output of a corrupt part also counts against the packet's decompression limit. An
    // oversized part uses up the entire limit.
    m_inflatedTotal = result == LzwResult::TooLarge ? m_maxInflated : m_inflatedTotal + written;
    switch (result) {
        case LzwResult::Ok:
            sink.enterLayer(Layer::Compression, message);
            unwrap(inflated, depth + 1, sink);
            sink.leaveLayer();
            return;
        case LzwResult::Corrupt:
            sink.onPacketFault(PacketFault::BadCompress, base::phrase("corrupt compressed data"),
                               message);
            return;
        case LzwResult::TooLarge:
            sink.onPacketFault(PacketFault::BadCompress,
                               base::phrase("decompressed packet exceeds the size limit"), message);
            return;
    }
}

base::Bytes encodePacket(std::span<const base::BytesView> messages, const Security& security,
                         const PacketOptions& options) {
    base::Bytes packet = packMessages(messages);
    if (packet.empty()) {
        return packet;
    }
    if (options.compress) {
        compressIfSmaller(packet);
    }
    if (options.crc) {
        prependCrc(packet);
    }
    const bool encrypt = security.encryptionEnabled() && security.verifyOutgoing;
    if (!encrypt && security.label.empty()) {
        return packet;
    }
    base::Bytes out;
    out.reserve(security.labelOverhead() + kEncryptReserveV0 + packet.size());
    appendLabelHeader(security, out);
    if (encrypt) {
        security.keyring.ciphers().front()->seal(security.encryptionVersion(), options.nonces,
                                                 packet, base::asBytes(security.label), out);
    } else {
        out.insert(out.end(), packet.begin(), packet.end());
    }
    return out;
}

}  // namespace swimscope::wire
