#pragma once

#include <algorithm>
#include <cstddef>
#include <limits>

#include "engine/base/time.h"

namespace swimscope::gui {

/// Returns `count + more`, limited to INT_MAX. `count` must not be negative. Without the limit, a
/// counter that is never reset would overflow after 25 days at 1,000 events per second.
constexpr int addSaturating(int count, std::size_t more) {
    const auto available = static_cast<std::size_t>(std::numeric_limits<int>::max() - count);
    return count + static_cast<int>(std::min(more, available));
}
static_assert(addSaturating(std::numeric_limits<int>::max() - 1, 2) ==
              std::numeric_limits<int>::max());

/// Returns `time + offset`, limited to the range of WallTime.
constexpr base::WallTime addSaturating(base::WallTime time, base::Duration offset) {
    if (offset < base::Duration::zero()) {
        return std::max(time, base::WallTime::min() - offset) + offset;
    }
    return std::min(time, base::WallTime::max() - offset) + offset;
}
static_assert(addSaturating(base::WallTime::max(), base::Duration(1)) == base::WallTime::max());
static_assert(addSaturating(base::WallTime::min(), base::Duration::min()) == base::WallTime::min());

/// Returns `until - from`, limited to the range of Duration. A recording or a remote engine can
/// supply times whose difference would overflow.
constexpr base::Duration timeBetween(base::WallTime from, base::WallTime until) {
    const base::WallTime earliest = addSaturating(from, base::Duration::min());
    const base::WallTime latest = addSaturating(from, base::Duration::max());
    return std::clamp(until, earliest, latest) - from;
}
static_assert(timeBetween(base::WallTime::min(), base::WallTime::max()) == base::Duration::max());
static_assert(timeBetween(base::WallTime::max(), base::WallTime::min()) == base::Duration::min());

}  // namespace swimscope::gui
