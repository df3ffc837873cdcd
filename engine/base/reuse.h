#pragma once

#include <cstddef>
#include <vector>

namespace swimscope::base {

/// Storage for more elements than this is not kept for the next time.
inline constexpr std::size_t kMaxRetainedCapacity = 256;

/// Empties a vector that is filled again and again. What a rare crowd needed is given back.
template <typename T>
void clearForReuse(std::vector<T>& elements) {
    if (elements.capacity() > kMaxRetainedCapacity) {
        std::vector<T>().swap(elements);
    } else {
        elements.clear();
    }
}

}  // namespace swimscope::base
