#pragma once

#include "engine/cli/options/node_options.h"
#include "engine/cli/terminal/stdio_descriptors.h"

namespace swimscope::cli {

/// Runs a local node that reads commands and prints events until it is asked to quit. Returns the
/// exit code: 0 after a leave, or 1 if the node could not start. The end of input quits only on a
/// terminal, so that the program can run as a daemon.
int runNode(const NodeProgramOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
