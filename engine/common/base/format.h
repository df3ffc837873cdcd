#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"

/// The formatters of times, durations and sizes for both programs. Thread-safe.
namespace swimscope::base {

/// All styles but the first two use the time zone of this host.
enum class TimeStyle : std::uint8_t {
    Iso,           ///< "2026-01-31T12:00:00.123Z"
    Utc,           ///< "2026-01-31 12:00:00 UTC"
    Zoned,         ///< "2026-01-31 13:00:00 UTC+01:00", without an offset of zero
    DateAndTime,   ///< "2026-01-31 13:00:00"
    Date,          ///< "2026-01-31"
    ZonedDate,     ///< "2026-01-31 (UTC+0100)"
    DayAndMinute,  ///< "01-31 13:00"
    Minute,        ///< "13:00"
    Second,        ///< "13:00:00"
    Millisecond,   ///< "13:00:00.123"
};
/// Formats a time, rounded down to the last field of the style.
std::string formatTime(WallTime time, TimeStyle style);
/// Returns the difference between local time and UTC at `time`.
std::chrono::seconds utcOffsetAt(WallTime time);

enum class DurationStyle : std::uint8_t {
    Rounded,       ///< "0.4 ms", "85 ms", "1.5 s", "12 s", "3 min"
    OneUnit,       ///< "3.2 s", "11 min", "1 h", "12 d", rounded down
    TwoUnits,      ///< "3.2 s", "11 min 08 s", "1 h 52 min", "12 d 04:38", rounded down
    Seconds,       ///< "90.0 s"
    Milliseconds,  ///< "1250.0 ms"
};
/// Formats a duration. A negative one counts as zero. `decimals` applies only to the styles Seconds
/// and Milliseconds. Argument 0 of the result is the first number in its text.
Phrase formatDuration(Duration duration, DurationStyle style = DurationStyle::Rounded,
                      int decimals = 1);

enum class SizeStyle : std::uint8_t {
    Rounded,  ///< "37 B", "1.4 kB", "3.0 MB", where 1 kB is 1,000 bytes
    Exact,    ///< "1 byte", "1400 bytes"
};
/// Formats a size. The first argument of the phrase is its number.
Phrase formatSize(std::uint64_t bytes, SizeStyle style = SizeStyle::Rounded);

/// Formats a number with 0 to 9 decimals and a decimal point in every locale, such as "1.50".
std::string formatFixed(double value, int decimals);

}  // namespace swimscope::base
