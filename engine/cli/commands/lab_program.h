#pragma once

#include "engine/cli/options/lab_options.h"
#include "engine/cli/terminal/stdio_descriptors.h"

namespace swimscope::cli {

/// Runs a lab until a quit command, a signal or the end of terminal input. It reads commands and
/// prints events and node changes. Returns the exit code: 0, or 1 if the lab could not start.
int runLab(LabProgramOptions options, const Stdio& stdio);

}  // namespace swimscope::cli
