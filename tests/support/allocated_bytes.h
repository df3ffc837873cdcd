#pragma once

#include <cstddef>

#include <malloc.h>

namespace swimscope::test {

/// Returns the size of all heap blocks that are in use. Returns 0 under a sanitizer.
inline std::size_t allocatedBytes() {
    const struct mallinfo2 heap = mallinfo2();
    return heap.uordblks + heap.hblkhd;
}

}  // namespace swimscope::test
