#pragma once

#include <array>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/compound.h"
#include "engine/node/wire/limits.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/security.h"

namespace swimscope::wire {

/// Reason why a packet, or one message in it, was dropped. The node has a counter for each.
enum class PacketFault {
    Empty,
    /// The label header is truncated or empty, or does not match the configured label.
    BadLabel,
    Undecryptable,  ///< No installed key decrypts it, and plaintext is not accepted.
    BadCrc,
    /// The compound message is truncated. Its complete parts are still delivered.
    BadCompound,
    BadCompress,  ///< Unknown algorithm, corrupt data or output above the limit.
    TooDeep,      ///< Nested deeper than kMaxUnwrapDepth.
    UnknownType,  ///< The message type is not valid at this position in a packet.
    /// The message body cannot be decoded. PacketDecoder does not decode bodies, so the message
    /// handler reports this fault.
    Undecodable,
};
const char* packetFaultName(PacketFault fault);

/// A wrapper around the messages of a packet or a stream, outermost first (protocol.md 2.1).
enum class Layer : std::uint8_t { Label, Encryption, Checksum, Compression, Compound };

class PacketSink {
public:
    virtual ~PacketSink() = default;
    /// Receives a ping, indirect ping, ack, nack, suspect, alive, dead or user message, without its
    /// type byte. `body` is valid only during the call.
    virtual void onMessage(MessageType type, base::BytesView body) = 0;
    /// Passes the messages that are about to be delivered, including their type bytes, so that the
    /// sink can prefetch data for them. After the last message, this function is called again with
    /// an empty span. `messages` stays valid until then.
    virtual void prefetchMessages(std::span<const base::BytesView> messages) {
        static_cast<void>(messages);
    }
    virtual void onPacketFault(PacketFault fault, const base::LocalizedText& reason,
                               base::BytesView bytes) = 0;
    /// Reports a valid layer with its encoded bytes. The calls up to the matching leaveLayer()
    /// concern its contents. Only the layers that can have a sibling are left: Label, Compression
    /// and Compound. A label has no contents.
    virtual void enterLayer(Layer, base::BytesView) {}
    virtual void leaveLayer() {}
};

/// Decodes packets layer by layer: label, encryption, checksum, compression, compound (protocol.md
/// 2.1). Reuses its buffers, so it does not allocate in steady state. Never throws.
class PacketDecoder {
public:
    /// Once a packet has decompressed to `maxInflated` bytes, the rest of it is dropped.
    explicit PacketDecoder(std::size_t maxInflated = kMaxInflatedPacket)
        : m_maxInflated(maxInflated) {}

    void decode(base::BytesView datagram, const Security& security, PacketSink& sink);

private:
    void unwrap(base::BytesView message, std::size_t depth, PacketSink& sink);
    void unwrapCompound(base::BytesView message, std::size_t depth, PacketSink& sink);
    void unwrapCompressed(base::BytesView message, std::size_t depth, PacketSink& sink);
    bool decrypt(base::BytesView& rest, const Security& security, PacketSink& sink);

    const std::size_t m_maxInflated;
    base::Bytes m_plain;
    // One buffer per nesting level. Sibling messages reuse it in turn.
    std::array<base::Bytes, kMaxUnwrapDepth> m_inflated;
    std::array<std::vector<base::BytesView>, kMaxUnwrapDepth> m_parts;
    /// Bytes decompressed for the current packet, including corrupt parts.
    std::size_t m_inflatedTotal = 0;
    /// Compound parts in the current packet. A compound that would exceed kMaxPacketMessages is
    /// dropped.
    std::size_t m_partsTotal = 0;
    Scratch m_scratch;
};

struct PacketOptions {
    bool compress = true;
    /// Adds a checksum. Enable only for peers whose pMax is at least 5.
    bool crc = false;
    NonceGenerator nonces{};
};

/// Encodes up to kMaxCompoundPartsSent messages, each with its type byte, as one packet. Skips
/// excess messages and those that a compound cannot carry. Returns empty bytes if there are no
/// messages.
base::Bytes encodePacket(std::span<const base::BytesView> messages, const Security& security,
                         const PacketOptions& options);

}  // namespace swimscope::wire
