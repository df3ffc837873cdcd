#pragma once

#include <chrono>
#include <cstddef>

#include "engine/common/base/time.h"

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

/// Limits of MessageTracker. The window covers the gaps between the copies of a broadcast with the
/// WAN preset.
inline constexpr base::Duration kCopyWindow = std::chrono::seconds(10);
inline constexpr base::Duration kMinMessageUpdateInterval = std::chrono::milliseconds(250);
inline constexpr base::Duration kMaxMessageUpdateInterval = std::chrono::seconds(10);
inline constexpr std::size_t kMaxOpenMessages = 16'384;
inline constexpr std::size_t kMaxCountedSenders = 10'000;
/// Beyond this number, a message keeps only the first transmission to each address.
inline constexpr std::size_t kMaxTransmissions = 1000;
/// Maximum memory of the open messages of a capture, and of a live session.
inline constexpr std::size_t kMaxCapturedMessageBytes = 64u << 20;
inline constexpr std::size_t kMaxLiveMessageBytes = 2u << 20;

/// TrafficMeter gives no distribution with more node names or a longer one. Its memory grows with
/// the square of the number.
inline constexpr std::size_t kMaxCheckedNodes = 1000;
inline constexpr std::size_t kMaxCheckedNameBytes = 1024;
/// Further kinds and reasons share one entry of the summary.
inline constexpr std::size_t kMaxMessageKinds = 20;
inline constexpr std::size_t kMaxRejectionReasons = 8;
/// Maximum number of entries in the distribution of one kind.
inline constexpr std::size_t kMaxSentShares = 256;

}  // namespace swimscope::capture
