#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "engine/base/time.h"

namespace swimscope::cli {

/// ISO 8601 in UTC with milliseconds: "2026-01-31T12:00:00.123Z".
std::string isoTime(std::chrono::system_clock::time_point wall);
/// Local time of day with milliseconds, for people: "12:00:00.123".
std::string timeOfDay(std::chrono::system_clock::time_point wall);

/// What the wall shows at an instant, by one moment at which both are known.
struct WallAnchor {
    base::Instant instant{};
    std::chrono::system_clock::time_point wall;

    std::chrono::system_clock::time_point at(base::Instant when) const {
        return wall +
               std::chrono::duration_cast<std::chrono::system_clock::duration>(when - instant);
    }
};

/// The two clocks are read one after the other, and a busy machine lets time pass between. The wall
/// goes on from the first reading until it was set, so that one instant is always told alike.
class WallClockMapper {
public:
    WallAnchor stabilize(const WallAnchor& reading);

private:
    std::optional<WallAnchor> m_first;
};

}  // namespace swimscope::cli
