#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"

namespace swimscope::cli {

struct SimulateOptions {
    /// If unset, the script's values apply, or 50 nodes, seed 1 and one minute by default. A cold
    /// start without a duration runs until convergence.
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
    std::optional<base::Duration> duration;
    std::string script;
    /// Path of a saved run to replay instead of a script. The replay must reproduce the saved hash.
    std::string run;
    bool converged = false;
    bool json = false;
    /// Instead of a script, injects random faults and then heals them, for `runs` consecutive
    /// seeds.
    bool adversary = false;
    std::size_t runs = 1;
};

struct ParsedSimulateOptions {
    std::optional<SimulateOptions> options;
    int exitCode = 0;
    std::string output;
    std::string error;
};

/// Parses the arguments that follow "simulate". Invalid arguments yield exit code 2 and a one-line
/// `error`.
ParsedSimulateOptions parseSimulateOptions(std::vector<std::string> arguments);

}  // namespace swimscope::cli
