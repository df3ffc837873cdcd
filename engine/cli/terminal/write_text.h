#pragma once

#include <string_view>

namespace swimscope::cli {

/// Writes all of `text` to a descriptor, blocking for a slow reader. Returns 0 on success or if the
/// reader has closed its end, and otherwise the errno value.
int writeText(int descriptor, std::string_view text);

/// Returns `code` if `error` is 0. Otherwise prints the write error to the `errors` descriptor and
/// returns 1.
int exitCodeAfterWrite(int error, int errors, int code);

}  // namespace swimscope::cli
