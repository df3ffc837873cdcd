#pragma once

#include "engine/cli/options/poll_options.h"
#include "engine/cli/terminal/stdio_descriptors.h"

namespace swimscope::cli {

/// Inspects a cluster without joining it, once or repeatedly. Returns the exit code: 0 if healthy,
/// 1 for findings of warning severity or above, and 3 if unreachable. In the last case the
/// diagnosis, its evidence and advice are written to the error stream. Input is not read.
int runPoll(const PollProgramOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
