#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/common/base/time.h"
#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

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

/// Parses the arguments that follow "simulate".
options::Parsed<SimulateOptions> parseSimulateOptions(options::Arguments arguments);

/// Runs a simulation to completion and returns the exit code.
int runSimulation(const SimulateOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
