#pragma once

#include <chrono>

#include "engine/base/time.h"

namespace swimscope::session {

/// Values of this host's clocks at one point in time.
struct ClockReading {
    /// Monotonic clock that stops while the host is suspended.
    base::Instant steady{};
    /// Clock that keeps running during suspend. Its origin is arbitrary.
    base::Duration sinceBoot{};
    std::chrono::system_clock::time_point wall;
};
/// Reads the system clocks. `steady` is the current time of the event loop.
ClockReading readClocks(base::Instant steady);
/// Detects system suspend and wall clock changes, which a monotonic clock alone cannot reveal. The
/// caller supplies the clock readings.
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
