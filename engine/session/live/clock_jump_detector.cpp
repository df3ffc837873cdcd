#include "engine/session/live/clock_jump_detector.h"

#include <utility>

#include "engine/platform/process.h"

namespace swimscope::session {

namespace {

/// Smallest difference between clocks that counts as a jump. Smaller differences are noise, because
/// the clocks are read one after another and NTP adjusts their rate.
constexpr base::Duration kMinJump = std::chrono::seconds(1);
/// The clocks are read every second, so a gap this long means that the process or its virtual
/// machine was stopped.
constexpr base::Duration kMaxGap = std::chrono::seconds(10);

}  // namespace

ClockReading readClocks(base::Instant steady) {
    ClockReading reading;
    reading.steady = steady;
    reading.wall = std::chrono::system_clock::now();
    reading.sinceBoot = platform::timeSinceBoot();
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
