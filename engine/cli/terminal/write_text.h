#pragma once

#include <string_view>

namespace swimscope::cli {

/// Writes all of it to a file descriptor, waiting where a reader is slow; stops without a word when
/// nobody reads any more. Returns why it could not be written, as errno says it, or 0.
int writeText(int descriptor, std::string_view text);

/// What a program ends with: `code`, or 1 after `error` kept its output from being written, which
/// is then told on `errors`.
int exitCodeAfter(int error, int errors, int code);

}  // namespace swimscope::cli
