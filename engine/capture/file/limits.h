#pragma once

#include <cstddef>

/// Limits that keep the memory for reading a capture independent of its length.
namespace swimscope::capture {

/// Further nodes appear only by their addresses.
inline constexpr std::size_t kMaxCaptureNodes = 20'000;
inline constexpr std::size_t kMaxCaptureAddresses = 2 * kMaxCaptureNodes;
/// Longer names are ignored, and longer metadata is truncated. memberlist allows 512 bytes of it.
inline constexpr std::size_t kMaxCaptureNameBytes = 256;
inline constexpr std::size_t kMaxCaptureMetaBytes = 2048;
/// Number of suspect and dead messages about one node whose copies are recognized.
inline constexpr std::size_t kMaxKnownReports = 32;
/// A step is delivered as soon as it has this many bytes.
inline constexpr std::size_t kMaxStepBytes = 4u << 20;

}  // namespace swimscope::capture
