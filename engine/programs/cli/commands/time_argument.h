#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "engine/monitor/recording/summary.h"

namespace swimscope::cli {

/// A time in a recording, as given on the command line.
struct TimeArgument {
    enum class Origin : std::uint8_t { Epoch, LocalEpoch, LocalMidnight, Start, End };
    Origin origin = Origin::Start;
    std::chrono::milliseconds offset{};

    /// Parses "2026-01-31T12:00:00.5+01:00", "12:00:00", "+90s" or "-5m". Seconds and the time zone
    /// are optional, and a space can replace the "T". Also accepts the style
    /// base::TimeStyle::Zoned. Returns nothing for any other text.
    static std::optional<TimeArgument> parse(const std::string& text);

    /// Returns the time in a recording with this extent. The result can be outside the extent. A
    /// time of day selects its last occurrence in the extent, or else the nearest one.
    base::WallTime resolve(recording::TimeRange extent) const;
};

}  // namespace swimscope::cli
