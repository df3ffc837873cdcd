#include "engine/session/lab/pacer.h"

#include <algorithm>
#include <cmath>

namespace swimscope::session {

namespace {

base::Duration scaleDuration(base::Duration duration, double factor) {
    return base::Duration(std::llround(static_cast<double>(duration.count()) * factor));
}

}  // namespace

void Pacer::setSpeed(double factor, base::Instant wall, base::Instant virtualNow) {
    setAnchor(wall, virtualNow);
    m_speed = std::isfinite(factor) ? std::clamp(factor, kSlowest, kFastest) : 1;
}

void Pacer::setAnchor(base::Instant wall, base::Instant virtualNow) {
    m_wall = wall;
    m_virtual = virtualNow;
}

base::Instant Pacer::targetTime(base::Instant wall) const {
    return m_virtual + scaleDuration(std::max(wall - m_wall, base::Duration{}), m_speed);
}

void Pacer::limitLag(base::Instant wall, base::Instant virtualNow) {
    if (targetTime(wall) - virtualNow > scaleDuration(kMaxLag, m_speed)) {
        setAnchor(wall, virtualNow);
    }
}

}  // namespace swimscope::session
