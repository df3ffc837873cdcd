#pragma once

#include <string>

namespace swimscope::cli {

/// Returns the parse result for an invalid command line: exit code 2 and a one-line error.
template <typename Parsed>
Parsed usageError(const std::string& reason) {
    Parsed parsed;
    parsed.exitCode = 2;
    parsed.error = "swimscope-node: " + reason + "\n";
    return parsed;
}

}  // namespace swimscope::cli
