#pragma once

#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

namespace swimscope::cli {

/// `stream` has no options. It receives its settings from the client.
struct StreamOptions {};

/// Parses the arguments that follow "stream".
options::Parsed<StreamOptions> parseStreamOptions(options::Arguments arguments);
/// Serves one client on the standard streams. Returns 0 at the end of the input or after a
/// termination signal, and 1 after an error.
int runStream(const StreamOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
