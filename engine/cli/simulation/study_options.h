#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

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

struct ParsedStudyCommand {
    std::optional<StudyCommand> command;
    int exitCode = 0;
    std::string output;
    std::string error;
};

/// Parses the arguments that follow "study". Invalid arguments yield exit code 2 and a one-line
/// `error`.
ParsedStudyCommand parseStudyCommand(std::vector<std::string> arguments);

}  // namespace swimscope::cli
