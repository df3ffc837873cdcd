#pragma once

#include <cstddef>

/// Size limits that the wire layer enforces on input from peers (protocol.md 2.1, 2.3, 2.4).
namespace swimscope::wire {

inline constexpr std::size_t kMaxDatagram = 65536;
inline constexpr std::size_t kMaxCompoundParts = 255;
/// Maximum number of parts in an outgoing compound message. memberlist before 0.2.4 misreads 128 or
/// more.
inline constexpr std::size_t kMaxCompoundPartsSent = 127;
inline constexpr std::size_t kMaxUnwrapDepth = 4;
inline constexpr std::size_t kMaxEncryptedStream = 20u << 20;
/// Maximum decompressed size of a stream, enough for the full state of a large cluster.
inline constexpr std::size_t kMaxInflated = 40u << 20;
/// Maximum total decompressed size of a packet, including nested messages. A packet can exceed
/// kMaxDatagram only through compression.
inline constexpr std::size_t kMaxInflatedPacket = 1u << 20;
/// Maximum number of messages in a packet, across all compound messages. Normal packets contain at
/// most one compound.
inline constexpr std::size_t kMaxPacketMessages = 1024;
inline constexpr std::size_t kMaxPushPullNodes = 1048576;
inline constexpr std::size_t kMaxUserState = 20u << 20;
inline constexpr std::size_t kMaxUserMessage = 20u << 20;
/// Maximum size of the header of a user message on a stream: type byte, map, key and length
/// (protocol.md 1.2).
inline constexpr std::size_t kUserStreamHeader = 18;
inline constexpr std::size_t kMaxLabel = 255;
/// Maximum number of undecoded bytes on a stream. Every valid stream is smaller.
inline constexpr std::size_t kMaxStream = 64u << 20;

inline constexpr std::size_t kMaxMeta = 512;

/// Size of the type byte and checksum that precede a packet. memberlist does not include it in its
/// size accounting.
inline constexpr std::size_t kCrcHeader = 5;

// Overheads used to compute the payload capacity of a packet (protocol.md 2.3).
inline constexpr std::size_t kCompoundHeaderReserve = 2;
inline constexpr std::size_t kCompoundPartOverhead = 2;
inline constexpr std::size_t kUserMessageOverhead = 1;
inline constexpr std::size_t kEncryptReserveV0 = 45;
inline constexpr std::size_t kEncryptReserveV1 = 29;

}  // namespace swimscope::wire
