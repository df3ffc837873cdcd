#pragma once

namespace swimscope::base {

/// Prints the location of a failed check to standard error and aborts.
[[noreturn]] void checkFailed(const char* file, int line);

/// Asserts an internal invariant, such as a row index, a count or a call order. Enabled in all
/// builds, so keep the condition cheap. Do not use it to validate input from peers, files or users;
/// return an error instead.
inline void check(bool condition, const char* file = __builtin_FILE(),
                  int line = __builtin_LINE()) {
    if (!condition) [[unlikely]] {
        checkFailed(file, line);
    }
}

}  // namespace swimscope::base
