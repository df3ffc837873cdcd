#pragma once

namespace swimscope::base {

/// Says on standard error where one of our own invariants is broken, and ends the program.
[[noreturn]] void checkFailed(const char* file, int line);

/// What must hold as long as our own code is right: numbers of rows, counts, the order of calls. On
/// in every build, so it costs a comparison at most. Never for what a peer, a file or a person may
/// bring about; that is refused with a reason.
inline void check(bool condition, const char* file = __builtin_FILE(),
                  int line = __builtin_LINE()) {
    if (!condition) [[unlikely]] {
        checkFailed(file, line);
    }
}

}  // namespace swimscope::base
