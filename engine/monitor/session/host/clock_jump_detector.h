#pragma once

#include <chrono>

#include "engine/common/base/time.h"

namespace swimscope::session {

/// Values of this host's clocks at one point in time.
struct ClockReading {
    /// Monotonic clock that keeps running while the host is suspended.
    base::Instant steady{};
    base::WallTime wall;
};
/// Detects system suspend and wall clock changes. The caller supplies the clock readings.
class ClockJumpDetector {
public:
    explicit ClockJumpDetector(const ClockReading& first)
        : m_suspendReference(first), m_wallReference(first) {}

    /// Returns true if the host or this process was suspended since the last call. Call this every
    /// second.
    bool detectSuspend(const ClockReading& now);
    /// Returns true if the wall clock has jumped relative to the monotonic clock since the last
    /// detected jump.
    bool detectWallClockJump(const ClockReading& now);

private:
    ClockReading m_suspendReference;
    ClockReading m_wallReference;
};

}  // namespace swimscope::session
