#pragma once

#include <chrono>
#include <cstdint>

namespace swimscope::base {

using Duration = std::chrono::nanoseconds;

/// Clock type for protocol state machines. It has no now(), because the driver passes the time with
/// every input. The same code therefore runs in real and in virtual time.
struct Clock {
    using duration = Duration;
    using rep = duration::rep;
    using period = duration::period;
    using time_point = std::chrono::time_point<Clock>;
    static constexpr bool is_steady = true;
};

/// Monotonic time point. The driver chooses the epoch, so values from different drivers are not
/// comparable.
using Instant = Clock::time_point;

/// Wall-clock time. It counts nanoseconds since the Unix epoch with every standard library, unlike
/// system_clock::time_point, and covers the years 1678 to 2262.
using WallTime = std::chrono::sys_time<Duration>;

/// Returns the milliseconds since the Unix epoch, rounded down.
constexpr std::int64_t toUnixMilliseconds(WallTime time) {
    return std::chrono::floor<std::chrono::milliseconds>(time.time_since_epoch()).count();
}

/// Returns the time that lies `milliseconds` after the Unix epoch, limited to the range of
/// WallTime.
constexpr WallTime fromUnixMilliseconds(std::int64_t milliseconds) {
    constexpr std::int64_t kLimit = Duration::max() / std::chrono::milliseconds(1);
    if (milliseconds > kLimit || milliseconds < -kLimit) {
        return milliseconds > 0 ? WallTime::max() : WallTime::min();
    }
    return WallTime(std::chrono::milliseconds(milliseconds));
}

inline double toMilliseconds(Duration duration) {
    return std::chrono::duration<double, std::milli>(duration).count();
}

inline double toSeconds(Duration duration) {
    return std::chrono::duration<double>(duration).count();
}

}  // namespace swimscope::base
