#pragma once

#include <sys/resource.h>

namespace swimscope::test {

/// Raises this process's limit on file descriptors to the hard limit. A login shell allows 1,024.
inline void raiseDescriptorLimit() {
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
}

}  // namespace swimscope::test
