#pragma once

#include <chrono>
#include <optional>

#include "engine/common/base/time.h"

namespace swimscope::cli {

/// A pair of monotonic and wall-clock readings, used to convert monotonic times to wall-clock
/// times.
struct WallAnchor {
    base::Instant instant{};
    base::WallTime wall;

    base::WallTime toWallTime(base::Instant when) const { return wall + (when - instant); }
};

/// Removes the jitter caused by reading two clocks sequentially. It extrapolates from the first
/// reading until the wall clock jumps, so that an instant always prints as the same time.
class WallClockMapper {
public:
    WallAnchor removeJitter(const WallAnchor& reading);

private:
    std::optional<WallAnchor> m_first;
};

}  // namespace swimscope::cli
