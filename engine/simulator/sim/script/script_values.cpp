#include "engine/simulator/sim/script/script_values.h"

#include <charconv>

#include "engine/common/base/duration_parser.h"

namespace swimscope::sim {

std::optional<double> parseProbability(std::string_view text) {
    const bool percent = text.ends_with('%');
    const auto amount = base::parseBillionths(percent ? text.substr(0, text.size() - 1) : text);
    if (!amount) {
        return std::nullopt;
    }
    const double share = static_cast<double>(*amount) / (percent ? 1e11 : 1e9);
    return share <= 1.0 ? std::optional(share) : std::nullopt;
}

std::optional<std::uint64_t> parseScriptNumber(std::string_view text) {
    std::uint64_t number = 0;
    const auto result = std::from_chars(text.data(), text.data() + text.size(), number);
    if (result.ec != std::errc{} || result.ptr != text.data() + text.size()) {
        return std::nullopt;
    }
    return number;
}

}  // namespace swimscope::sim
