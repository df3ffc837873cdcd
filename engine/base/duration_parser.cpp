#include "engine/base/duration_parser.h"

#include <utility>

namespace swimscope::base {

std::optional<std::uint64_t> parseBillionths(std::string_view text) {
    constexpr std::uint64_t kLargest = 10'000'000;
    std::uint64_t whole = 0;
    std::uint64_t part = 0;
    std::uint64_t unit = 1'000'000'000;
    bool point = false;
    bool digits = false;
    for (const char c : text) {
        if (c == '.' && !point) {
            point = true;
        } else if (c < '0' || c > '9') {
            return std::nullopt;
        } else if (point) {
            unit /= 10;
            part += unit * static_cast<std::uint64_t>(c - '0');
            digits = true;
        } else {
            whole = whole * 10 + static_cast<std::uint64_t>(c - '0');
            digits = true;
            if (whole > kLargest) {
                return std::nullopt;
            }
        }
    }
    if (!digits) {
        return std::nullopt;
    }
    return whole * 1'000'000'000 + part;
}

std::optional<Duration> parseDuration(std::string_view text) {
    if (text == "0") {
        return Duration{};
    }
    constexpr std::pair<std::string_view, std::int64_t> kUnits[] = {
        {"ms", 1'000'000},    {"us", 1'000},         {"ns", 1},
        {"s", 1'000'000'000}, {"m", 60'000'000'000}, {"h", 3'600'000'000'000},
    };
    for (const auto& [unit, nanoseconds] : kUnits) {
        if (!text.ends_with(unit)) {
            continue;
        }
        const auto amount = parseBillionths(text.substr(0, text.size() - unit.size()));
        if (!amount) {
            return std::nullopt;
        }
        constexpr std::uint64_t kBillion = 1'000'000'000;
        const auto scale = static_cast<std::uint64_t>(nanoseconds);
        if (*amount / kBillion > 3'600'000'000'000'000 / scale) {
            return std::nullopt;
        }
        const std::uint64_t whole = *amount / kBillion * scale;
        const std::uint64_t fraction = *amount % kBillion;
        const std::uint64_t part =
            scale >= kBillion ? fraction * (scale / kBillion) : fraction * scale / kBillion;
        return Duration(static_cast<std::int64_t>(whole + part));
    }
    return std::nullopt;
}

}  // namespace swimscope::base
