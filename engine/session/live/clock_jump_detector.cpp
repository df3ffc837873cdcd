#include "engine/session/live/clock_jump_detector.h"

#include <ctime>
#include <utility>

namespace swimscope::session {

namespace {

/// Clocks are read one after the other, and slowly adjusted: less than this means nothing.
constexpr base::Duration kMinJump = std::chrono::seconds(1);
/// Clocks are read every second: after such a gap this process was stopped, or its virtual machine.
constexpr base::Duration kMaxGap = std::chrono::seconds(10);

}  // namespace

base::Duration threadCpuTime() {
    timespec time{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

ClockReading readClocks(base::Instant steady) {
    ClockReading reading;
    reading.steady = steady;
    reading.wall = std::chrono::system_clock::now();
    timespec time{};
#ifdef CLOCK_BOOTTIME
    ::clock_gettime(CLOCK_BOOTTIME, &time);
#else
    // The monotonic clock of other systems counts suspension, and so does the loop's.
    ::clock_gettime(CLOCK_MONOTONIC, &time);
#endif
    reading.sinceBoot = std::chrono::duration_cast<base::Duration>(
        std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec));
    return reading;
}

bool ClockJumpDetector::detectSuspend(const ClockReading& now) {
    const ClockReading before = std::exchange(m_suspendReference, now);
    return now.sinceBoot - before.sinceBoot > kMaxGap ||
           (now.sinceBoot - before.sinceBoot) - (now.steady - before.steady) > kMinJump;
}

bool ClockJumpDetector::detectWallClockJump(const ClockReading& now) {
    const auto moved = std::chrono::abs(
        std::chrono::duration_cast<base::Duration>(now.wall - m_wallReference.wall) -
        (now.steady - m_wallReference.steady));
    if (moved <= kMinJump) {
        return false;
    }
    m_wallReference = now;
    return true;
}

}  // namespace swimscope::session
