#pragma once

#include "engine/cli/simulation/simulate_options.h"

namespace swimscope::cli {

/// Runs a simulation to its end and prints what came of it. Returns the exit code. Figures go to
/// `output`, progress to `errors` (file descriptors).
int runSimulation(const SimulateOptions& options, int output, int errors);

}  // namespace swimscope::cli
