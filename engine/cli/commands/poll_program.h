#pragma once

#include "engine/cli/options/poll_options.h"
#include "engine/cli/terminal/stdio_descriptors.h"

namespace swimscope::cli {

/// Reads a cluster without joining it, once or again and again until told to end. Returns the exit
/// code: 0 healthy, 1 findings of at least a warning, 3 unreachable; the doctor's sentence, its
/// evidence and what to do about it then stand on the surface's errors. Input is not read.
int runPoll(const PollProgramOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
