#pragma once

#include <chrono>
#include <cstddef>

/// Bounds of the reassembly. Durations are in the time of the capture.
namespace swimscope::capture {

/// Fragments are sent back to back. A longer wait would mix packets whose IP ID was reused.
inline constexpr std::chrono::seconds kFragmentTimeout{2};
inline constexpr std::size_t kMaxFragmentedPackets = 64;
/// Memory for one packet. Only heavily overlapping or tiny fragments exceed it.
inline constexpr std::size_t kMaxFragmentMemory = 256u << 10;

/// Number of nested tunnels that are read.
inline constexpr int kMaxTunnelDepth = 3;

/// Memory for the frames that can be saved.
inline constexpr std::size_t kMaxFrameLogBytes = 64u << 20;

inline constexpr std::chrono::milliseconds kDuplicateWindow{1};
/// Number of preceding UDP packets with which a packet is compared.
inline constexpr std::size_t kMaxDuplicateCandidates = 256;

inline constexpr std::chrono::seconds kTcpIdleTimeout{10};
inline constexpr std::size_t kMaxTcpConnections = 16384;
/// Exceeds the largest encrypted or user message, which has 20 MiB and a header.
inline constexpr std::size_t kMaxTcpMessageBytes = 21u << 20;
/// Memory for the data of all connections.
inline constexpr std::size_t kMaxTcpMemory = 64u << 20;

}  // namespace swimscope::capture
