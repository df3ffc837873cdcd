#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/session/lab.h"

namespace swimscope::cli {

struct LabProgramOptions {
    session::LabSettings settings;
    /// Path of a script file that is loaded into the settings.
    std::string script;
    bool json = false;
};

struct ParsedLabOptions {
    std::optional<LabProgramOptions> options;
    int exitCode = 0;
    std::string output;
    std::string error;
};

/// Parses the arguments that follow "lab". Invalid arguments yield exit code 2 and a one-line
/// `error`. `keysFromEnvironment` is the value of SWIMSCOPE_KEYS, if set.
ParsedLabOptions parseLabOptions(std::vector<std::string> arguments,
                                 const std::optional<std::string>& keysFromEnvironment);

}  // namespace swimscope::cli
