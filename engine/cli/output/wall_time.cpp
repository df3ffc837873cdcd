#include "engine/cli/output/wall_time.h"

#include <array>
#include <cstdint>
#include <cstdio>
#include <ctime>

namespace swimscope::cli {

namespace {

int millisecondPart(std::chrono::system_clock::time_point wall) {
    const auto since = wall - std::chrono::floor<std::chrono::seconds>(wall);
    return static_cast<int>(std::chrono::duration_cast<std::chrono::milliseconds>(since).count());
}

std::time_t toTimeT(std::chrono::system_clock::time_point wall) {
    return std::chrono::system_clock::to_time_t(std::chrono::floor<std::chrono::seconds>(wall));
}

std::string formatCalendarTime(const std::tm& parts, const char* pattern) {
    std::array<char, 64> buffer{};
    const std::size_t size = std::strftime(buffer.data(), buffer.size(), pattern, &parts);
    return std::string(buffer.data(), size);
}

std::string formatFraction(std::chrono::system_clock::time_point wall) {
    std::array<char, 16> buffer{};
    std::snprintf(buffer.data(), buffer.size(), ".%03d", millisecondPart(wall));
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

/// Formats the digits directly, because every line has a timestamp and the C library would double
/// the cost per line.
std::string isoTime(std::chrono::system_clock::time_point wall) {
    using namespace std::chrono;
    const auto day = floor<days>(wall);
    const year_month_day date(day);
    const hh_mm_ss time(floor<std::chrono::milliseconds>(wall - day));
    std::string text = "0000-00-00T00:00:00.000Z";
    const auto put = [&text](std::size_t last, auto value) {
        for (auto rest = static_cast<std::uint64_t>(value); rest > 0; rest /= 10) {
            text[last--] = static_cast<char>('0' + rest % 10);
        }
    };
    put(3, static_cast<int>(date.year()));
    put(6, static_cast<unsigned>(date.month()));
    put(9, static_cast<unsigned>(date.day()));
    put(12, time.hours().count());
    put(15, time.minutes().count());
    put(18, time.seconds().count());
    put(22, time.subseconds().count());
    return text;
}

std::string timeOfDay(std::chrono::system_clock::time_point wall) {
    const std::time_t seconds = toTimeT(wall);
    std::tm parts{};
    localtime_r(&seconds, &parts);
    return formatCalendarTime(parts, "%H:%M:%S") + formatFraction(wall);
}

}  // namespace swimscope::cli
