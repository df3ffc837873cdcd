#include "engine/common/platform/allocator.h"

#if __has_include(<malloc.h>)
#include <malloc.h>
#endif

namespace swimscope::platform {

void releaseLargeBlocksOnFree() {
#ifdef M_MMAP_THRESHOLD
    // This is the initial value. Setting it disables the dynamic adjustment; see mallopt(3).
    ::mallopt(M_MMAP_THRESHOLD, 128 * 1024);
#endif
}

}  // namespace swimscope::platform
