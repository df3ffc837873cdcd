#include "engine/cli/output/wall_time.h"

#include <array>
#include <cstdio>
#include <ctime>

namespace swimscope::cli {

namespace {

/// Formats the time with a strftime() pattern and appends the milliseconds.
std::string formatCalendarTime(base::WallTime wall, const char* pattern,
                               std::tm* (*split)(const std::time_t*, std::tm*)) {
    const auto whole = std::chrono::floor<std::chrono::seconds>(wall);
    const std::time_t seconds = whole.time_since_epoch().count();
    std::tm parts{};
    split(&seconds, &parts);
    std::array<char, 64> buffer{};
    const std::size_t size = std::strftime(buffer.data(), buffer.size(), pattern, &parts);
    std::snprintf(buffer.data() + size, buffer.size() - size, ".%03d",
                  static_cast<int>((wall - whole) / std::chrono::milliseconds(1)));
    return buffer.data();
}

}  // namespace

WallAnchor WallClockMapper::removeJitter(const WallAnchor& reading) {
    constexpr auto kMinJump = std::chrono::seconds(1);
    if (!m_first ||
        std::chrono::abs(m_first->toWallTime(reading.instant) - reading.wall) > kMinJump) {
        m_first = reading;
    }
    return {reading.instant, m_first->toWallTime(reading.instant)};
}

std::string isoTime(base::WallTime wall) {
    return formatCalendarTime(wall, "%Y-%m-%dT%H:%M:%S", gmtime_r) + "Z";
}

std::string timeOfDay(base::WallTime wall) {
    return formatCalendarTime(wall, "%H:%M:%S", localtime_r);
}

}  // namespace swimscope::cli
