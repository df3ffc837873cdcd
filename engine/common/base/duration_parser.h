#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/common/base/time.h"

namespace swimscope::base {

/// Parses a duration such as "90s", "1.5s", "500ms", "20us", "5m" or "2h". "0" needs no unit. The
/// range is 0 to 1000 h.
std::optional<Duration> parseDuration(std::string_view text);

/// Parses a decimal number with up to nine fractional digits as billionths. Integer arithmetic
/// gives the same result on every platform.
std::optional<std::uint64_t> parseBillionths(std::string_view text);

}  // namespace swimscope::base
