#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {

WallAnchor WallClockMapper::removeJitter(const WallAnchor& reading) {
    constexpr auto kMinJump = std::chrono::seconds(1);
    if (!m_first ||
        std::chrono::abs(m_first->toWallTime(reading.instant) - reading.wall) > kMinJump) {
        m_first = reading;
    }
    return {reading.instant, m_first->toWallTime(reading.instant)};
}

}  // namespace swimscope::cli
