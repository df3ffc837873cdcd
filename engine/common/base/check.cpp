#include "engine/common/base/check.h"

#include <cstdio>
#include <cstdlib>

namespace swimscope::base {

void checkFailed(const char* file, int line) {
    std::fprintf(stderr, "Swimscope: internal error: assertion failed at %s:%d\n", file, line);
    std::abort();
}

}  // namespace swimscope::base
