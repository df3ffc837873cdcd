#pragma once

#include <chrono>

#include "engine/base/time.h"

namespace swimscope::session {

/// What this computer's clocks show at one moment.
struct ClockReading {
    /// Stands still while the computer is suspended.
    base::Instant steady{};
    /// Goes on meanwhile, from any beginning.
    base::Duration sinceBoot{};
    std::chrono::system_clock::time_point wall;
};
/// `steady` is the loop's clock.
ClockReading readClocks(base::Instant steady);
/// What the calling thread has computed so far; waiting does not count.
base::Duration threadCpuTime();

/// Notices what a steady clock alone can not tell: that the computer has slept, and that somebody
/// set its clock. Knows no clock itself.
class ClockJumpDetector {
public:
    explicit ClockJumpDetector(const ClockReading& first)
        : m_suspendReference(first), m_wallReference(first) {}

    /// Suspended since the last call, the computer or this process alone. Called every second.
    bool detectSuspend(const ClockReading& now);
    /// The wall shows something else than the steady clock lets expect since the last time that
    /// this was so.
    bool detectWallClockJump(const ClockReading& now);

private:
    ClockReading m_suspendReference;
    ClockReading m_wallReference;
};

}  // namespace swimscope::session
