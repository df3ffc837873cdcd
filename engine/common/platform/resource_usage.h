#pragma once

#include <cstdint>

namespace swimscope::platform {

/// Returns the total CPU time used by this process, in seconds.
double cpuSeconds();
/// Returns the peak resident memory of this process, in bytes.
std::uint64_t peakMemoryBytes();

}  // namespace swimscope::platform
