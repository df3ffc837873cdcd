#pragma once

#include <chrono>
#include <cstddef>

#include "engine/common/base/time.h"

/// Resource limits and timeouts of the net layer.
namespace swimscope::net {

/// Size of the reusable receive buffer, large enough for any UDP payload.
inline constexpr std::size_t kReceiveBuffer = 65536;
/// Maximum packets read per wake-up before yielding to other handlers on the loop.
inline constexpr int kDatagramsPerWakeUp = 128;
/// Maximum reads of kReceiveBuffer bytes from one stream per wake-up.
inline constexpr int kReadsPerWakeUp = 8;
/// Requested kernel buffer size for UDP sockets. Halved down to the minimum until the kernel
/// accepts it.
inline constexpr int kUdpKernelBuffer = 4 << 20;
inline constexpr int kUdpKernelBufferMin = 64 << 10;

/// Maximum number of inbound connections. Further ones wait in the kernel's listen queue.
inline constexpr std::size_t kMaxInboundConnections = 512;
/// Bytes that all open inbound streams may have delivered before they are read one at a time. With
/// the largest stream (wire::kMaxStream) and the allowances added, this stays below
/// swim::kMaxInboundBytes, at which the node would discard a message.
inline constexpr std::size_t kInboundReadBudget = 128u << 20;
/// An inbound stream is read regardless of the budget until it has delivered this many bytes, so
/// that pings and small messages do not wait for large ones.
inline constexpr std::size_t kInboundReadAllowance = 32u << 10;
/// Initial and maximum delay before another attempt to accept a waiting connection.
inline constexpr base::Duration kAcceptBackoffMin = std::chrono::milliseconds(5);
inline constexpr base::Duration kAcceptBackoffMax = std::chrono::seconds(1);
/// Maximum unsent bytes per stream. Exceeds any valid message but bounds the memory that a slow
/// reader can consume.
inline constexpr std::size_t kMaxQueuedPerStream = 96u << 20;
/// Time allowed for a closed stream to flush its remaining bytes to the kernel.
inline constexpr base::Duration kFlushTimeout = std::chrono::seconds(30);
/// Time to wait for the peer to close after the local shutdown. Closing earlier could reset the
/// connection and discard unread data.
inline constexpr base::Duration kLinger = std::chrono::seconds(2);

/// Maximum number of addresses that a node listens on.
inline constexpr std::size_t kMaxBindAddresses = 16;
/// Number of attempts to find a port that is free for both UDP and TCP.
inline constexpr int kBindTries = 10;

/// Maximum size of resolv.conf in bytes.
inline constexpr std::size_t kMaxResolvConf = 65536;
/// Maximum number of addresses, and of SRV targets, that one name resolves to.
inline constexpr std::size_t kMaxResolved = 64;
/// Timeout of the direct DNS query, after which the system's configuration is used.
inline constexpr std::chrono::milliseconds kDnsQueryTimeout{1000};
/// Timeout of the first attempt per server of the system, and the number of attempts. c-ares
/// doubles the timeout for each further attempt.
inline constexpr std::chrono::milliseconds kDnsSearchTimeout{3000};
inline constexpr int kDnsSearchTries = 2;
inline constexpr std::size_t kMaxHostName = 253;

/// Time that the driver spends on streams and timers before it checks for packets. The event loop
/// alone would first run all ready streams, each of which may compress a large message.
inline constexpr base::Duration kMaxPacketDelay = std::chrono::milliseconds(2);

/// Handling a state machine's events can produce new actions. The driver repeats that cycle at most
/// this many times per input before it yields to the event loop.
inline constexpr int kMaxDrainRounds = 16;

}  // namespace swimscope::net
