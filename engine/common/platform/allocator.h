#pragma once

namespace swimscope::platform {

/// Makes the allocator return blocks of 128 KiB or more to the system when they are freed. By
/// default, glibc keeps the peak usage of each thread's arena. Does nothing with other C libraries.
/// Call this before any thread starts.
void releaseLargeBlocksOnFree();

}  // namespace swimscope::platform
