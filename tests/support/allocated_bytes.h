#pragma once

#include <cstddef>

#ifdef __APPLE__
#include <malloc/malloc.h>
#else
#include <malloc.h>
#endif

namespace swimscope::test {

/// Returns the size of all heap blocks that are in use. Returns 0 under a sanitizer.
inline std::size_t allocatedBytes() {
#ifdef __APPLE__
    return mstats().bytes_used;
#else
    const struct mallinfo2 heap = mallinfo2();
    return heap.uordblks + heap.hblkhd;
#endif
}

}  // namespace swimscope::test
