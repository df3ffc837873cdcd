#include "engine/app_protocols/payload/go_time.h"

#include <chrono>
#include <cstdint>
#include <cstdlib>

namespace swimscope::app_protocols {

namespace {

/// Go counts seconds from the year 1.
constexpr std::uint64_t kUnixEpochInGoSeconds = 62'135'596'800;
constexpr std::uint64_t kUnixSecondsIn2200 = 7'258'118'400;
constexpr int kMaxZoneMinutes = 18 * 60;

std::uint64_t readBigEndian(base::BytesView bytes) {
    std::uint64_t number = 0;
    for (const std::uint8_t byte : bytes) {
        number = number << 8 | byte;
    }
    return number;
}

std::string padDigits(std::int64_t number, std::size_t width) {
    const std::string digits = std::to_string(number);
    return std::string(width - digits.size(), '0') + digits;
}

std::optional<std::string> formatUnixTime(std::uint64_t seconds, std::uint64_t nanoseconds,
                                          int zoneMinutes) {
    if (seconds >= kUnixSecondsIn2200 || nanoseconds > 999'999'999 ||
        std::abs(zoneMinutes) > kMaxZoneMinutes) {
        return std::nullopt;
    }
    const std::chrono::sys_seconds local{std::chrono::seconds(seconds) +
                                         std::chrono::minutes(zoneMinutes)};
    const auto midnight = std::chrono::floor<std::chrono::days>(local);
    const std::chrono::year_month_day date(midnight);
    const std::chrono::hh_mm_ss time(local - midnight);
    std::string text =
        padDigits(int{date.year()}, 4) + '-' + padDigits(unsigned{date.month()}, 2) + '-' +
        padDigits(unsigned{date.day()}, 2) + 'T' + padDigits(time.hours().count(), 2) + ':' +
        padDigits(time.minutes().count(), 2) + ':' + padDigits(time.seconds().count(), 2);
    if (nanoseconds > 0) {
        text += '.' + padDigits(static_cast<std::int64_t>(nanoseconds), 9);
        text.erase(text.find_last_not_of('0') + 1);
    }
    if (zoneMinutes == 0) {
        return text + 'Z';
    }
    return text + (zoneMinutes < 0 ? '-' : '+') + padDigits(std::abs(zoneMinutes) / 60, 2) + ':' +
           padDigits(std::abs(zoneMinutes) % 60, 2);
}

/// The bytes are the version 1, the seconds, the nanoseconds and the zone, which is -1 for UTC.
std::optional<std::string> formatMarshaledTime(base::BytesView bytes) {
    const std::uint64_t seconds = readBigEndian(bytes.subspan(1, 8));
    const std::uint64_t nanoseconds = readBigEndian(bytes.subspan(9, 4));
    const int zone = static_cast<std::int16_t>(readBigEndian(bytes.subspan(13, 2)));
    if (seconds == 0 && nanoseconds == 0 && zone == -1) {
        return "0001-01-01T00:00:00Z";
    }
    return formatUnixTime(seconds - kUnixEpochInGoSeconds, nanoseconds, zone == -1 ? 0 : zone);
}

}  // namespace

std::optional<std::string> formatGoTime(base::BytesView bytes) {
    const std::string_view text = base::asText(bytes);
    if (bytes.size() == 15 && bytes.front() == 1) {
        return formatMarshaledTime(bytes);
    }
    // The extension type -1 has 32, 64 or 96 bits.
    if (bytes.size() == 6 && text.starts_with("\xd6\xff")) {
        return formatUnixTime(readBigEndian(bytes.subspan(2)), 0, 0);
    }
    if (bytes.size() == 10 && text.starts_with("\xd7\xff")) {
        const std::uint64_t bits = readBigEndian(bytes.subspan(2));
        return formatUnixTime(bits & ((std::uint64_t{1} << 34) - 1), bits >> 34, 0);
    }
    if (bytes.size() == 15 && text.starts_with("\xc7\x0c\xff")) {
        return formatUnixTime(readBigEndian(bytes.subspan(7)), readBigEndian(bytes.subspan(3, 4)),
                              0);
    }
    return std::nullopt;
}

}  // namespace swimscope::app_protocols
