#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/time.h"

/// Parsers for the scalar values in scripts and options.
namespace swimscope::sim {

/// Parses a duration such as "90s", "1.5s", "500ms", "20us", "5m" or "2h". "0" needs no unit. The
/// range is 0 to 1000 h.
std::optional<base::Duration> parseScriptDuration(std::string_view text);
/// Parses "5%", "0.5%" or "0.05" as a value between 0 and 1.
std::optional<double> parseProbability(std::string_view text);
std::optional<std::uint64_t> parseScriptNumber(std::string_view text);

}  // namespace swimscope::sim
