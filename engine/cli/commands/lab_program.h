#pragma once

#include <string>

#include "engine/cli/terminal/write_text.h"
#include "engine/command_line/parsed.h"
#include "engine/session/lab.h"

namespace swimscope::cli {

struct LabProgramOptions {
    session::LabSettings settings;
    /// Path of a script file that is loaded into the settings.
    std::string script;
    bool json = false;
};

/// Parses the arguments that follow "lab".
command_line::Parsed<LabProgramOptions> parseLabOptions(command_line::Arguments arguments,
                                                        const command_line::EnvironmentKeys& keys);

/// Runs a lab until a quit command, a signal or the end of terminal input. It reads commands and
/// prints events and node changes. Returns the exit code: 0, or 1 if the lab could not start.
int runLab(LabProgramOptions options, const Stdio& stdio);

}  // namespace swimscope::cli
