#include "engine/base/check.h"

#include <cstdio>
#include <cstdlib>

namespace swimscope::base {

void checkFailed(const char* file, int line) {
    std::fprintf(stderr, "Swimscope has a fault of its own and ends: %s, line %d\n", file, line);
    std::abort();
}

}  // namespace swimscope::base
