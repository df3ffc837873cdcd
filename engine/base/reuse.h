#pragma once

#include <cstddef>
#include <vector>

namespace swimscope::base {

/// Largest capacity, in elements, that clearForReuse() retains.
inline constexpr std::size_t kMaxRetainedCapacity = 256;

/// Clears a reusable vector, releasing its storage if a burst made it unusually large.
template <typename T>
void clearForReuse(std::vector<T>& elements) {
    if (elements.capacity() > kMaxRetainedCapacity) {
        std::vector<T>().swap(elements);
    } else {
        elements.clear();
    }
}

}  // namespace swimscope::base
