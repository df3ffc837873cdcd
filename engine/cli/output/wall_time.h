#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "engine/base/time.h"

namespace swimscope::cli {

/// Formats a time as ISO 8601 in UTC with milliseconds: "2026-01-31T12:00:00.123Z".
std::string isoTime(base::WallTime wall);
/// Formats the local time of day with milliseconds: "12:00:00.123".
std::string timeOfDay(base::WallTime wall);

/// A pair of monotonic and wall-clock readings, used to convert monotonic times to wall-clock
/// times.
struct WallAnchor {
    base::Instant instant{};
    base::WallTime wall;

    base::WallTime toWallTime(base::Instant when) const { return wall + (when - instant); }
};

/// Removes the jitter caused by reading two clocks sequentially. It extrapolates from the first
/// reading until the wall clock jumps, so that an instant always prints as the same time.
class WallClockMapper {
public:
    WallAnchor removeJitter(const WallAnchor& reading);

private:
    std::optional<WallAnchor> m_first;
};

}  // namespace swimscope::cli
