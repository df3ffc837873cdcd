#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "engine/base/time.h"

namespace swimscope::cli {

/// Formats a time as ISO 8601 in UTC with milliseconds: "2026-01-31T12:00:00.123Z".
std::string isoTime(std::chrono::system_clock::time_point wall);
/// Formats the local time of day with milliseconds: "12:00:00.123".
std::string timeOfDay(std::chrono::system_clock::time_point wall);

/// A pair of monotonic and wall-clock readings, used to convert monotonic times to wall-clock
/// times.
struct WallAnchor {
    base::Instant instant{};
    std::chrono::system_clock::time_point wall;

    std::chrono::system_clock::time_point toWallTime(base::Instant when) const {
        return wall +
               std::chrono::duration_cast<std::chrono::system_clock::duration>(when - instant);
    }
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
