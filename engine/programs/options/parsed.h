#pragma once

#include <optional>
#include <string>
#include <vector>

namespace swimscope::options {

/// Command-line arguments without the program name and the subcommand.
using Arguments = std::vector<std::string>;
/// Value of SWIMSCOPE_KEYS, or nullopt if the variable is not set.
using EnvironmentKeys = std::optional<std::string>;

inline constexpr int kExitUsage = 2;

/// Text to print instead of running the program.
struct EarlyExit {
    /// 0 for --help and --version, or kExitUsage for invalid arguments.
    int exitCode = 0;
    std::string output;
    /// One line that starts with the program name.
    std::string error;

    /// Prints the text to stdout and stderr, and returns the exit code.
    int print() const;
};

/// Either the options to run with or, if `options` is not set, an early exit.
template <typename Options>
struct Parsed : EarlyExit {
    std::optional<Options> options;
};

EnvironmentKeys readEnvironmentKeys();

}  // namespace swimscope::options
