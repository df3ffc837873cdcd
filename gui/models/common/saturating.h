#pragma once

#include <algorithm>

#include "engine/common/base/time.h"

namespace swimscope::gui {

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
