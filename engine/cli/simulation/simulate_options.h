#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.h"

namespace swimscope::cli {

struct SimulateOptions {
    /// An option that is not set takes its value from the script. The defaults are 50 nodes, seed 1
    /// and a duration of one minute. If the nodes start unjoined (a cold start) and no duration is
    /// set, the simulation runs until the cluster converges.
    std::optional<std::size_t> nodes;
    std::optional<std::uint64_t> seed;
    std::optional<base::Duration> duration;
    std::string script;
    /// Path of a saved run to replay instead of a script. The replay must reproduce the saved hash
    /// of the event trace, which shows that both runs are identical.
    std::string run;
    bool converged = false;
    bool json = false;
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
