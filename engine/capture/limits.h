#pragma once

#include <chrono>
#include <cstddef>

#include "engine/base/time.h"

/// Limits that keep a capture from slowing the engine or exhausting its memory.
namespace swimscope::capture {

/// Maximum number of bytes that are kept of one part, and of all parts of a packet.
inline constexpr std::size_t kMaxPartBytes = 65'536;
inline constexpr std::size_t kMaxPacketBytes = 4 * kMaxPartBytes;
/// Maximum memory of the packets that wait for the consumer.
inline constexpr std::size_t kMaxQueuedBytes = 2u << 20;
/// A background capture keeps the newest packets within this number and this memory. The limits
/// apply separately to the routine packets and to all others.
inline constexpr std::size_t kMaxBackgroundPackets = 2000;
inline constexpr std::size_t kMaxBackgroundBytes = 4'000'000;
/// A background capture keeps only the size of a larger TCP message. The member lists of a large
/// cluster would otherwise be decoded twice, and would displace all other packets.
inline constexpr std::size_t kMaxBackgroundStreamBytes = 8000;
/// At most this many packets are dissected in each window, which makes 2,000 per second.
inline constexpr std::size_t kMaxPacketsPerWindow = 400;
inline constexpr base::Duration kRateWindow = std::chrono::milliseconds(200);
/// Maximum number of TCP connections that are followed, and of their received and sent bytes.
inline constexpr std::size_t kMaxStreams = 512;
inline constexpr std::size_t kMaxStreamBytes = 32u << 20;
/// Maximum number of push/pull entries and of payload values that a description lists.
inline constexpr std::size_t kMaxListedItems = 1000;
/// Beyond this number, a spread keeps only the first transmission to each address.
inline constexpr std::size_t kMaxTransmissions = 1000;
/// Maximum memory of the unfinished spreads. Beyond it, the oldest one ends early.
inline constexpr std::size_t kMaxSpreadBytes = 64u << 20;

}  // namespace swimscope::capture
