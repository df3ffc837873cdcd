#include "engine/monitor/session/host/clock_jump_detector.h"

#include <utility>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

/// Smallest difference between clocks that counts as a jump. Smaller differences are noise, because
/// the clocks are read one after another and NTP adjusts their rate.
constexpr base::Duration kMinJump = std::chrono::seconds(1);

}  // namespace

bool ClockJumpDetector::detectSuspend(const ClockReading& now) {
    const ClockReading before = std::exchange(m_suspendReference, now);
    return now.steady - before.steady > kSuspendGap;
}

bool ClockJumpDetector::detectWallClockJump(const ClockReading& now) {
    const auto moved =
        std::chrono::abs((now.wall - m_wallReference.wall) - (now.steady - m_wallReference.steady));
    if (moved <= kMinJump) {
        return false;
    }
    m_wallReference = now;
    return true;
}

}  // namespace swimscope::session
