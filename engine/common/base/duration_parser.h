#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/common/base/time.h"

namespace swimscope::base {

/// The longest duration that selects a part of a history.
inline constexpr Duration kLongestAge = std::chrono::hours(100'000);

/// Parses a duration such as "90s", "1.5s", "500ms", "20us", "5m", "7d" or "1m30s". "0" needs no
/// unit. The range is 0 to `longest`, which must not exceed kLongestAge.
std::optional<Duration> parseDuration(std::string_view text,
                                      Duration longest = std::chrono::hours(1000));

/// Parses a decimal number with up to nine fractional digits as billionths. Integer arithmetic
/// gives the same result on every platform.
std::optional<std::uint64_t> parseBillionths(std::string_view text);

}  // namespace swimscope::base
