#pragma once

#include "engine/cli/simulation/simulate_options.h"

namespace swimscope::cli {

/// Runs a simulation to completion and returns the exit code. Results go to the `output` descriptor
/// and progress to `errors`.
int runSimulation(const SimulateOptions& options, int output, int errors);

}  // namespace swimscope::cli
