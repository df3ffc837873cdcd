#pragma once

#include "engine/programs/cli/commands/recording_program.h"

namespace swimscope::cli {

/// Prints the gossip in a packet capture. Returns 1 if the capture is damaged or no gossip could be
/// decoded, and otherwise 0. SIGINT ends the reading of standard input like the end of the input.
int replayCapture(const ReplayOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
