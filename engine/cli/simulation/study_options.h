#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/sim/studies/diagnosis_study.h"
#include "engine/sim/studies/study.h"

namespace swimscope::cli {

struct StudyCommand {
    enum class Kind : std::uint8_t { Swim, Spread, Lifeguard, Diagnosis };
    enum class Format : std::uint8_t { Text, Json, Csv };
    Kind kind = Kind::Swim;
    Format format = Format::Text;
    /// Path of an SVG file for the charts. Empty disables them.
    std::string svgFile;
    sim::StudyOptions options;
    /// Options of the "diagnosis" study. Its seed is copied from `options`.
    sim::DiagnosisStudyOptions diagnosis;
    /// Prints the transcript of each simulated fault (incident) instead of the aggregate diagnosis
    /// scores.
    bool explain = false;
    /// Counts the symptoms that each simulated fault cause produces. The counts form the likelihood
    /// table from which the diagnosis engine infers causes.
    bool learn = false;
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
