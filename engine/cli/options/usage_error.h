#pragma once

#include <string>

namespace swimscope::cli {

/// What the parser of a command line gives for a wrong one: exit code 2 and one line.
template <typename Parsed>
Parsed usageError(const std::string& reason) {
    Parsed parsed;
    parsed.exitCode = 2;
    parsed.error = "swimscope-node: " + reason + "\n";
    return parsed;
}

}  // namespace swimscope::cli
