#pragma once

#include <cstddef>

/// Limits that keep the memory and the work per message independent of the length of a capture.
namespace swimscope::capture {

/// Further nodes appear only by their addresses.
inline constexpr std::size_t kMaxCaptureNodes = 20'000;
inline constexpr std::size_t kMaxCaptureAddresses = 2 * kMaxCaptureNodes;
/// Number of nodes with one name, or of addresses on one host, that are examined for a message.
inline constexpr std::size_t kMaxCandidateNodes = 256;
/// Longer names are ignored, and longer metadata is truncated. memberlist allows 512 bytes of it.
inline constexpr std::size_t kMaxCaptureNameBytes = 256;
inline constexpr std::size_t kMaxCaptureMetaBytes = 2048;
/// Number of suspect and dead messages about one node whose copies are recognized.
inline constexpr std::size_t kMaxKnownReports = 32;
/// A step is delivered as soon as it has this many bytes.
inline constexpr std::size_t kMaxStepBytes = 4u << 20;

}  // namespace swimscope::capture
