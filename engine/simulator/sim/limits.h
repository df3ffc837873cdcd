#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/common/base/time.h"

/// Limits and timing constants of the simulator.
namespace swimscope::sim {

/// Maximum number of hosts in a cluster.
inline constexpr std::size_t kMaxHosts = 200'000;
/// Size of a host's UDP receive buffer in bytes. Packets that do not fit are dropped.
inline constexpr std::size_t kSocketBuffer = 4u << 20;
/// MTU of every host's interface in bytes. Larger writes are sent as several packets of this size.
inline constexpr std::size_t kInterfaceMtu = 1500;
/// Size of the IPv4 and transport headers of a packet in bytes.
inline constexpr std::size_t kUdpHeaderBytes = 28;
inline constexpr std::size_t kTcpHeaderBytes = 40;
/// Maximum payload of one TCP packet in bytes.
inline constexpr std::size_t kMss = kInterfaceMtu - kTcpHeaderBytes;
/// Longest time that a packet waits at a rate-limited link. Further packets are dropped.
inline constexpr base::Duration kMaxQueueDelay = std::chrono::milliseconds(400);
/// Initial TCP retransmission timeout. It doubles with each retry.
inline constexpr base::Duration kFirstRetry = std::chrono::milliseconds(200);
/// Number of retransmissions of a segment before the connection times out (about 100 s).
inline constexpr std::uint32_t kMaxTries = 9;
/// Initial delay before a connection attempt is retried. It doubles with each retry.
inline constexpr base::Duration kFirstRedial = std::chrono::seconds(1);
/// Delay before a host retries a failed join.
inline constexpr base::Duration kJoinRetry = std::chrono::seconds(1);
/// Maximum size of a script in bytes.
inline constexpr std::size_t kMaxScriptBytes = 1u << 20;

}  // namespace swimscope::sim
