#include "engine/common/base/format.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <ctime>
#include <iterator>
#include <limits>

namespace swimscope::base {

namespace {

std::tm splitTime(WallTime time, bool isUtc) {
    const std::time_t seconds =
        std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    std::tm parts{};
    if (isUtc) {
        gmtime_r(&seconds, &parts);
    } else {
        localtime_r(&seconds, &parts);
    }
    return parts;
}

std::string padWithZeros(std::int64_t value, std::size_t width) {
    const std::string digits = std::to_string(value);
    return std::string(width - std::min(width, digits.size()), '0') + digits;
}

std::string formatFraction(WallTime time) {
    return "." + padWithZeros((toUnixMilliseconds(time) % 1000 + 1000) % 1000, 3);
}

/// Formats values below 10 with one decimal place and larger values with none. A trailing ".0" is
/// omitted.
std::string formatRounded(double value) {
    const double tenths = std::round(value * 10) / 10;
    const bool isWhole = tenths >= 10 || tenths == std::floor(tenths);
    return formatFixed(tenths, isWhole ? 0 : 1);
}

Phrase formatRoundedDuration(double seconds) {
    if (seconds < 0.9995) {
        return phrase("{0} ms", formatRounded(seconds * 1000));
    }
    if (seconds < 120) {
        return phrase("{0} s", formatRounded(seconds));
    }
    return phrase("{0} min", formatRounded(seconds / 60));
}

Phrase formatWholeUnits(Duration duration, bool hasTwoUnits) {
    const std::int64_t tenths = duration / std::chrono::milliseconds(100);
    const std::int64_t minutes = tenths / 600;
    const std::int64_t hours = minutes / 60;
    if (minutes == 0) {
        return phrase("{0} s", formatFixed(static_cast<double>(tenths) / 10, 1));
    }
    if (hours == 0) {
        return hasTwoUnits ? phrase("{0} min {1} s", minutes, padWithZeros(tenths / 10 % 60, 2))
                           : phrase("{0} min", minutes);
    }
    if (hours < 24) {
        return hasTwoUnits ? phrase("{0} h {1} min", hours, padWithZeros(minutes % 60, 2))
                           : phrase("{0} h", hours);
    }
    return hasTwoUnits ? phrase("{0} d {1}:{2}", hours / 24, padWithZeros(hours % 24, 2),
                                padWithZeros(minutes % 60, 2))
                       : phrase("{0} d", hours / 24);
}

}  // namespace

std::string formatTime(WallTime time, TimeStyle style) {
    const std::tm parts = splitTime(time, style == TimeStyle::Iso || style == TimeStyle::Utc);
    const auto print = [&parts](const char* pattern) {
        char text[64];
        return std::string(text, std::strftime(text, sizeof text, pattern, &parts));
    };
    switch (style) {
        case TimeStyle::Iso:
            return print("%FT%T") + formatFraction(time) + "Z";
        case TimeStyle::Utc:
        case TimeStyle::Zoned:
            return print("%F %T UTC") + (parts.tm_gmtoff == 0 ? "" : print("%z").insert(3, ":"));
        case TimeStyle::DateAndTime:
            return print("%F %T");
        case TimeStyle::Date:
            return print("%F");
        case TimeStyle::ZonedDate:
            return print("%F (UTC%z)");
        case TimeStyle::DayAndMinute:
            return print("%m-%d %R");
        case TimeStyle::Minute:
            return print("%R");
        case TimeStyle::Second:
            return print("%T");
        case TimeStyle::Millisecond:
            break;
    }
    return print("%T") + formatFraction(time);
}

std::chrono::seconds utcOffsetAt(WallTime time) {
    return std::chrono::seconds(splitTime(time, /*isUtc=*/false).tm_gmtoff);
}

Phrase formatDuration(Duration duration, DurationStyle style, int decimals) {
    duration = std::max(duration, Duration::zero());
    switch (style) {
        case DurationStyle::OneUnit:
        case DurationStyle::TwoUnits:
            return formatWholeUnits(duration, style == DurationStyle::TwoUnits);
        case DurationStyle::Seconds:
            return phrase("{0} s", formatFixed(toSeconds(duration), decimals));
        case DurationStyle::Milliseconds:
            return phrase("{0} ms", formatFixed(toMilliseconds(duration), decimals));
        case DurationStyle::Rounded:
            break;
    }
    return formatRoundedDuration(toSeconds(duration));
}

Phrase formatSize(std::uint64_t bytes, SizeStyle style) {
    if (style == SizeStyle::Exact) {
        return counted(bytes, "{0} byte", "{0} bytes");
    }
    if (bytes < 1'000) {
        return phrase("{0} B", bytes);
    }
    if (bytes < 1'000'000) {
        return phrase("{0} kB", formatFixed(static_cast<double>(bytes) / 1e3, 1));
    }
    return phrase("{0} MB", formatFixed(static_cast<double>(bytes) / 1e6, 1));
}

std::string formatFixed(double value, int decimals) {
    char text[std::numeric_limits<double>::max_exponent10 + 16];
    return {text,
            std::to_chars(text, std::end(text), value, std::chars_format::fixed, decimals).ptr};
}

}  // namespace swimscope::base
