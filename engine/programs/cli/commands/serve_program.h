#pragma once

#include <string>

#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

namespace swimscope::cli {

struct ServeOptions {
    std::string configPath;
    bool checkOnly = false;
};

/// Parses the arguments that follow "serve".
options::Parsed<ServeOptions> parseServeOptions(options::Arguments arguments);
/// Runs the service until SIGINT or SIGTERM and returns the exit code: 0, 1 if the HTTP address
/// cannot be bound, or 2 for an invalid configuration.
int runServe(const ServeOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
