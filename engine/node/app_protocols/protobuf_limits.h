#pragma once

#include <cstddef>

/// Resource limits for decoding untrusted protobuf messages.
namespace swimscope::app_protocols {

/// Maximum protobuf message size, equal to memberlist's limit for user messages.
inline constexpr std::size_t kMaxProtobuf = 20u << 20;

}  // namespace swimscope::app_protocols
