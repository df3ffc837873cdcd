#pragma once

#include "engine/base/time.h"

namespace swimscope::session {

/// Maps wall-clock time to the virtual time of a simulation that runs at a given speed. The class
/// never reads a clock itself. If the simulation falls more than kMaxLag behind, the pacer discards
/// the lag, so that the simulation does not race to catch up later.
class Pacer {
public:
    static constexpr double kSlowest = 0.1;
    static constexpr double kFastest = 100;
    /// Maximum lag, in wall-clock time, that a run may catch up on.
    static constexpr base::Duration kMaxLag = std::chrono::milliseconds(200);

    double speed() const { return m_speed; }
    /// Sets the speed factor, clamped to the range kSlowest to kFastest.
    void setSpeed(double factor, base::Instant wall, base::Instant virtualNow);
    /// Makes `wall` correspond to `virtualNow`.
    void setAnchor(base::Instant wall, base::Instant virtualNow);
    /// Returns the virtual time that the run should have reached at `wall`.
    base::Instant targetTime(base::Instant wall) const;
    /// Records that the run has reached `virtualNow`. If the run is more than kMaxLag behind its
    /// target, moves the anchor to discard the lag.
    void limitLag(base::Instant wall, base::Instant virtualNow);

private:
    double m_speed = 1;
    base::Instant m_wall{};
    base::Instant m_virtual{};
};

}  // namespace swimscope::session
