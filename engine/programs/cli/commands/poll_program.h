#pragma once

#include "engine/programs/cli/commands/poll_options.h"
#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

namespace swimscope::cli {

using ParsedPollOptions = options::Parsed<PollProgramOptions>;

/// Parses the arguments that follow the subcommand.
ParsedPollOptions parsePollOptions(PollSubcommand subcommand, options::Arguments arguments,
                                   const options::EnvironmentKeys& keys);

/// Inspects a cluster without joining it, once or repeatedly. Returns the exit code: 0 if healthy,
/// kExitFindings, kExitInconclusive or kExitUnreachable. In the last case the diagnosis, its
/// evidence and advice are written to the error stream. Input is not read.
int runPoll(const PollProgramOptions& options, const Stdio& stdio);

/// A warning or critical finding is active, all nodes have stopped responding, or a request of
/// `members` or `connectivity` failed.
inline constexpr int kExitFindings = 1;
/// No node responded at any time during the run, or a system error occurred.
inline constexpr int kExitUnreachable = 3;
/// `status` has ended as Converging or Incomplete.
inline constexpr int kExitInconclusive = 4;

}  // namespace swimscope::cli
