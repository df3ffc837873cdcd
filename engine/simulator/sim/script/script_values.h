#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

/// Parsers for the scalar values in scripts.
namespace swimscope::sim {

/// Parses "5%", "0.5%" or "0.05" as a value between 0 and 1.
std::optional<double> parseProbability(std::string_view text);
std::optional<std::uint64_t> parseScriptNumber(std::string_view text);

}  // namespace swimscope::sim
