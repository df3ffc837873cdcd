#include "engine/common/platform/resource_usage.h"

#include <sys/resource.h>

namespace swimscope::platform {

double cpuSeconds() {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    const auto seconds = [](const timeval& time) {
        return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) * 1e-6;
    };
    return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

std::uint64_t peakMemoryBytes() {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
#ifdef __APPLE__
    constexpr std::uint64_t kUnitBytes = 1;
#else
    constexpr std::uint64_t kUnitBytes = 1024;
#endif
    return static_cast<std::uint64_t>(usage.ru_maxrss) * kUnitBytes;
}

}  // namespace swimscope::platform
