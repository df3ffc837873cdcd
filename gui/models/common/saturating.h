#pragma once

#include <algorithm>
#include <cstddef>
#include <limits>

namespace swimscope::gui {

/// Returns `count + more`, limited to INT_MAX. `count` must not be negative. Without the limit, a
/// counter that is never reset would overflow after 25 days at 1,000 events per second.
constexpr int addSaturating(int count, std::size_t more) {
    const auto available = static_cast<std::size_t>(std::numeric_limits<int>::max() - count);
    return count + static_cast<int>(std::min(more, available));
}
static_assert(addSaturating(std::numeric_limits<int>::max() - 1, 2) ==
              std::numeric_limits<int>::max());

}  // namespace swimscope::gui
