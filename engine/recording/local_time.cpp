#include "engine/recording/local_time.h"

#include <array>
#include <ctime>

namespace swimscope::recording {

namespace {

std::tm splitLocalTime(base::WallTime time) {
    const std::time_t seconds =
        std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    std::tm parts{};
    localtime_r(&seconds, &parts);
    return parts;
}

}  // namespace

std::chrono::seconds utcOffsetAt(base::WallTime time) {
    return std::chrono::seconds(splitLocalTime(time).tm_gmtoff);
}

std::string formatLocalTime(base::WallTime time, const char* pattern) {
    const std::tm parts = splitLocalTime(time);
    std::array<char, 64> text{};
    return {text.data(), std::strftime(text.data(), text.size(), pattern, &parts)};
}

std::string formatDateTime(base::WallTime time) {
    const std::string offset = formatLocalTime(time, "%z");
    return formatLocalTime(time, "%Y-%m-%d %H:%M:%S UTC") +
           (offset == "+0000" ? "" : offset.substr(0, 3) + ":" + offset.substr(3));
}

}  // namespace swimscope::recording
