#pragma once

#include <cstdint>

#include "engine/common/base/time.h"

namespace swimscope::swim {

/// Lifeguard's local health score (protocol.md 5.2). 0 is healthy.
class Awareness {
public:
    /// The score is clamped to [0, maxMultiplier - 1].
    explicit Awareness(std::uint32_t maxMultiplier)
        : m_max(static_cast<std::int64_t>(maxMultiplier)) {}

    /// Adds `delta` to the score. Returns true if the score changed.
    bool applyDelta(std::int64_t delta);
    std::uint32_t score() const { return static_cast<std::uint32_t>(m_score); }
    /// Multiplies a duration by the score plus one. Applies to the probe interval, but not to the
    /// probe timeout.
    base::Duration scaleTimeout(base::Duration duration) const { return duration * (m_score + 1); }

private:
    std::int64_t m_max;
    std::int64_t m_score = 0;
};

}  // namespace swimscope::swim
