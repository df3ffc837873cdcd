#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/session/session.h"

namespace swimscope::cli {

struct NodeProgramOptions {
    session::LiveSettings settings;
    bool json = false;
};

/// Either the options to run with, or text to print and an exit code. The code is 0 for help and
/// version, and 2 with a one-line `error` for invalid arguments.
struct ParsedNodeOptions {
    std::optional<NodeProgramOptions> options;
    int exitCode = 0;
    std::string output;
    std::string error;
};

/// Parses the arguments that follow the program name. `keysFromEnvironment` is the value of
/// SWIMSCOPE_KEYS, if set, which keeps keys out of the process list.
ParsedNodeOptions parseNodeOptions(std::vector<std::string> arguments,
                                   const std::optional<std::string>& keysFromEnvironment);

}  // namespace swimscope::cli
