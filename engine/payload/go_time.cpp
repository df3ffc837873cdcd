#include "engine/payload/go_time.h"

#include <chrono>
#include <cstdint>
#include <cstdlib>

#include "engine/common/base/time_scanner.h"

namespace swimscope::payload {

namespace {

/// Go counts seconds from the year 1.
constexpr std::uint64_t kUnixEpochInGoSeconds = 62'135'596'800;
constexpr std::uint64_t kUnixSecondsIn2200 = 7'258'118'400;
constexpr int kMaxZoneMinutes = 18 * 60;
/// The zone with which Go marks UTC.
constexpr int kGoUtcZone = -1;
constexpr int kTimestampSecondsBits = 34;

std::string padDigits(std::int64_t number, std::size_t width) {
    const std::string digits = std::to_string(number);
    return std::string(width - digits.size(), '0') + digits;
}

std::optional<std::string> formatUnixTime(std::uint64_t seconds, std::uint64_t nanoseconds,
                                          int zone) {
    const int zoneMinutes = zone == kGoUtcZone ? 0 : zone;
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
    if (zone == kGoUtcZone) {
        return text + 'Z';
    }
    return text + (zoneMinutes < 0 ? '-' : '+') + padDigits(std::abs(zoneMinutes) / 60, 2) + ':' +
           padDigits(std::abs(zoneMinutes) % 60, 2);
}

void appendTimeField(base::Bytes& out, std::int64_t number, int width) {
    base::appendBigEndian(out, static_cast<std::uint64_t>(number), width);
}

struct ParsedTime {
    std::int64_t unixSeconds = 0;
    std::int64_t nanoseconds = 0;
    int zone = kGoUtcZone;
};

std::optional<ParsedTime> parseRfc3339(std::string_view text) {
    using namespace std::string_view_literals;
    base::TimeScanner scanner(text);
    const std::chrono::sys_days date = scanner.readDate();
    scanner.require(scanner.skip("T"));
    const std::string_view timeText = scanner.rest();
    const std::chrono::nanoseconds timeOfDay = scanner.readTimeOfDay();
    const std::string_view zoneText = scanner.rest();
    const std::chrono::minutes offset = scanner.readZone().value_or(std::chrono::minutes(0));

    // Unlike ISO 8601, RFC 3339 requires the seconds, and a zone in one of two forms.
    const std::size_t timeLength = timeText.size() - zoneText.size();
    scanner.require(timeLength >= "00:00:00"sv.size() &&
                    timeLength <= "00:00:00.000000000"sv.size());
    const bool isUtc = zoneText == "Z";
    if (!isUtc) {
        scanner.require(zoneText.size() == "+00:00"sv.size() && zoneText[3] == ':');
        scanner.require(offset.count() != kGoUtcZone &&
                        std::abs(offset.count()) <= kMaxZoneMinutes);
    }
    if (!scanner.isComplete()) {
        return std::nullopt;
    }
    const auto seconds = std::chrono::floor<std::chrono::seconds>(timeOfDay);
    const std::chrono::sys_seconds time = date + seconds - offset;
    return ParsedTime{time.time_since_epoch().count(), (timeOfDay - seconds).count(),
                      isUtc ? kGoUtcZone : static_cast<int>(offset.count())};
}

}  // namespace

/// The bytes are the version 1, the seconds, the nanoseconds and the zone in minutes.
std::optional<std::string> formatGoTime(base::BytesView bytes) {
    if (bytes.size() != 15 || bytes.front() != 1) {
        return std::nullopt;
    }
    const std::uint64_t seconds = base::readBigEndian(bytes.subspan(1, 8));
    const std::uint64_t nanoseconds = base::readBigEndian(bytes.subspan(9, 4));
    const int zone = static_cast<std::int16_t>(base::readBigEndian(bytes.subspan(13, 2)));
    if (seconds == 0 && nanoseconds == 0 && zone == kGoUtcZone) {
        return "0001-01-01T00:00:00Z";
    }
    return formatUnixTime(seconds - kUnixEpochInGoSeconds, nanoseconds, zone);
}

std::optional<base::Bytes> encodeGoTime(std::string_view text) {
    const std::optional<ParsedTime> time = parseRfc3339(text);
    if (!time) {
        return std::nullopt;
    }
    base::Bytes bytes{1};
    appendTimeField(bytes, time->unixSeconds + std::int64_t{kUnixEpochInGoSeconds}, 8);
    appendTimeField(bytes, time->nanoseconds, 4);
    appendTimeField(bytes, time->zone, 2);
    return bytes;
}

std::optional<std::string> formatTimestamp(base::BytesView bytes) {
    if (bytes.size() == 4 || bytes.size() == 8) {
        const std::uint64_t bits = base::readBigEndian(bytes);
        return formatUnixTime(bits % (std::uint64_t{1} << kTimestampSecondsBits),
                              bits >> kTimestampSecondsBits, kGoUtcZone);
    }
    if (bytes.size() == 12) {
        return formatUnixTime(base::readBigEndian(bytes.subspan(4)),
                              base::readBigEndian(bytes.first(4)), kGoUtcZone);
    }
    return std::nullopt;
}

std::optional<base::Bytes> encodeTimestamp(std::string_view text) {
    const std::optional<ParsedTime> time = parseRfc3339(text);
    if (!time) {
        return std::nullopt;
    }
    base::Bytes bytes;
    if (time->unixSeconds >> kTimestampSecondsBits != 0) {
        appendTimeField(bytes, time->nanoseconds, 4);
        appendTimeField(bytes, time->unixSeconds, 8);
    } else {
        const std::int64_t bits = time->nanoseconds << kTimestampSecondsBits | time->unixSeconds;
        appendTimeField(bytes, bits, bits >> 32 == 0 ? 4 : 8);
    }
    return bytes;
}

std::optional<std::string> formatUtcTime(UnixTime time) {
    return formatUnixTime(static_cast<std::uint64_t>(time.seconds),
                          static_cast<std::uint64_t>(time.nanoseconds), kGoUtcZone);
}

std::optional<UnixTime> parseUnixTime(std::string_view text) {
    return parseRfc3339(text).transform(
        [](const ParsedTime& time) { return UnixTime{time.unixSeconds, time.nanoseconds}; });
}

base::Phrase describeTimeSyntax() {
    return base::phrase("a time such as \"2027-01-04T09:30:00Z\"");
}

}  // namespace swimscope::payload
