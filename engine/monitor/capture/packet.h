#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/node/wire/message.h"

/// Captured gossip traffic: a session's own, that of the demo's nodes, or that of a capture file.
/// Packets are not session events, so they cannot reach a recording or an attached session.
namespace swimscope::capture {

/// One layer or message of a packet.
struct Part {
    enum class Kind : std::uint8_t {
        Packet,
        Label,
        Encryption,
        Checksum,
        Compression,
        Compound,
        /// A memberlist message, starting with its type byte.
        Message,
    };
    Kind kind = Kind::Packet;
    /// Number of enclosing parts.
    std::uint8_t depth = 0;
    /// Encoded size in bytes, including the contents.
    std::uint64_t size = 0;
    /// The start of the encoded part, at most kMaxPartBytes. Empty if `isWithheld`.
    base::Bytes bytes{};
    /// True if the part contains gossip keys or may do so.
    bool isWithheld = false;
    /// Why the part was rejected, or empty.
    base::Phrase error{};

    /// Returns the type of a message. A withheld message counts as a user message. Application
    /// state can contain keys too, but far less often.
    wire::MessageType messageType() const;
    /// Returns the bytes of a message after its type byte.
    base::BytesView messageBody() const;
    bool isValidMessage() const { return kind == Kind::Message && error.empty(); }
    bool operator==(const Part&) const = default;
};

/// A UDP packet, or all that one side of a TCP connection has sent.
struct Packet {
    /// Position among all packets of the capture, from 1. Dropped packets leave gaps.
    std::uint64_t number = 0;
    base::WallTime time{};
    bool isTcp = false;
    /// The session's own end is empty, because the session has several sockets.
    base::Endpoint from{};
    base::Endpoint to{};
    /// In depth-first order, starting with the whole packet.
    std::vector<Part> parts{};
    /// True for the polls and probes of the poller and their responses. A regular node would not
    /// cause this traffic.
    bool isMeasurement = false;
    /// The messages that the packet carries; see events::MessageRecord::packetTag().
    std::vector<std::uint64_t> messageIds{};

    bool isOutgoing() const { return from.ip.empty(); }
    /// Returns true if the session is neither the sender nor the recipient.
    bool isBetweenPeers() const { return !from.ip.empty() && !to.ip.empty(); }
    /// Returns the other end of the session's own traffic.
    const base::Endpoint& peer() const { return isOutgoing() ? to : from; }
    std::uint64_t size() const { return parts.empty() ? 0 : parts.front().size; }
    /// Returns true for a large TCP message whose contents a background capture has skipped.
    bool hasOnlySize() const { return isTcp && parts.size() == 1; }
    /// Returns an estimate in bytes.
    std::size_t memoryUsage() const;
    bool operator==(const Packet&) const = default;
};

/// The packets that were captured since the previous batch.
struct PacketBatch {
    std::vector<Packet> packets{};
    /// Number of packets since the previous batch that arrived too fast to be captured.
    std::uint64_t dropped = 0;
};

}  // namespace swimscope::capture
