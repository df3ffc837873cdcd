#include "engine/common/base/duration_parser.h"

#include <chrono>
#include <utility>

namespace swimscope::base {

namespace {

constexpr std::uint64_t kBillionthsPerUnit = 1'000'000'000;

struct Decimal {
    std::uint64_t whole = 0;
    std::uint64_t billionths = 0;
};

/// Returns nullopt if `text` is malformed or its integer part exceeds `maxWhole`.
std::optional<Decimal> parseDecimal(std::string_view text, std::uint64_t maxWhole) {
    Decimal number;
    std::uint64_t unit = kBillionthsPerUnit;
    bool point = false;
    bool digits = false;
    for (const char c : text) {
        if (c == '.' && !point) {
            point = true;
        } else if (c < '0' || c > '9') {
            return std::nullopt;
        } else if (point) {
            unit /= 10;
            number.billionths += unit * static_cast<std::uint64_t>(c - '0');
            digits = true;
        } else {
            number.whole = number.whole * 10 + static_cast<std::uint64_t>(c - '0');
            digits = true;
            if (number.whole > maxWhole) {
                return std::nullopt;
            }
        }
    }
    return digits ? std::optional(number) : std::nullopt;
}

std::optional<Duration> parseOneUnit(std::string_view text, Duration longest) {
    constexpr std::pair<std::string_view, std::uint64_t> kUnits[] = {
        {"ms", 1'000'000},         {"us", 1'000},         {"ns", 1},
        {"s", 1'000'000'000},      {"m", 60'000'000'000}, {"h", 3'600'000'000'000},
        {"d", 86'400'000'000'000},
    };
    for (const auto& [unit, scale] : kUnits) {
        if (!text.ends_with(unit)) {
            continue;
        }
        const auto amount = parseDecimal(text.substr(0, text.size() - unit.size()),
                                         static_cast<std::uint64_t>(longest.count()) / scale);
        if (!amount) {
            return std::nullopt;
        }
        const std::uint64_t part = scale >= kBillionthsPerUnit
                                       ? amount->billionths * (scale / kBillionthsPerUnit)
                                       : amount->billionths * scale / kBillionthsPerUnit;
        const Duration duration(static_cast<std::int64_t>(amount->whole * scale + part));
        return duration <= longest ? std::optional(duration) : std::nullopt;
    }
    return std::nullopt;
}

}  // namespace

std::optional<std::uint64_t> parseBillionths(std::string_view text) {
    constexpr std::uint64_t kLargest = 10'000'000;
    const auto number = parseDecimal(text, kLargest);
    if (!number) {
        return std::nullopt;
    }
    return number->whole * kBillionthsPerUnit + number->billionths;
}

std::optional<Duration> parseDuration(std::string_view text, Duration longest) {
    if (text == "0") {
        return Duration{};
    }
    constexpr std::string_view kNumberCharacters = "0123456789.";
    Duration total{};
    do {
        const std::size_t unit = text.find_first_not_of(kNumberCharacters);
        const std::string_view part = text.substr(0, text.find_first_of(kNumberCharacters, unit));
        const std::optional<Duration> duration = parseOneUnit(part, longest - total);
        if (!duration) {
            return std::nullopt;
        }
        total += *duration;
        text.remove_prefix(part.size());
    } while (!text.empty());
    return total;
}

}  // namespace swimscope::base
