#pragma once

#include <chrono>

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

inline double toMilliseconds(Duration duration) {
    return std::chrono::duration<double, std::milli>(duration).count();
}

inline double toSeconds(Duration duration) {
    return std::chrono::duration<double>(duration).count();
}

}  // namespace swimscope::base
