#pragma once

#include <cstdint>
#include <string>

#include "engine/cli/terminal/write_text.h"
#include "engine/command_line/parsed.h"
#include "engine/sim/studies/study.h"

namespace swimscope::cli {

struct StudyCommand {
    enum class Kind : std::uint8_t { Swim, Spread, Lifeguard };
    enum class Format : std::uint8_t { Text, Json, Csv };
    Kind kind = Kind::Swim;
    Format format = Format::Text;
    /// Path of an SVG file for the charts. Empty disables them.
    std::string svgFile;
    sim::StudyOptions options;
};

/// Parses the arguments that follow "study".
command_line::Parsed<StudyCommand> parseStudyCommand(command_line::Arguments arguments);

/// Runs a study to completion, prints its tables and returns the exit code.
int runStudy(const StudyCommand& command, const Stdio& stdio);

}  // namespace swimscope::cli
