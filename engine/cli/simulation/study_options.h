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
    /// Also draws the charts into this file; empty for none.
    std::string svgFile;
    sim::StudyOptions options;
    /// Of the study "diagnosis", which has the seed above too.
    sim::DiagnosisStudyOptions diagnosis;
    /// Tells each incident line by line instead of counting.
    bool explain = false;
    /// Counts what each cause brings, for the diagnosis to reason with.
    bool learn = false;
};

struct ParsedStudyCommand {
    std::optional<StudyCommand> command;
    int exitCode = 0;
    std::string output;
    std::string error;
};

/// `arguments` without "study". Wrong ones give exit code 2 and one line in `error`.
ParsedStudyCommand parseStudyCommand(std::vector<std::string> arguments);

}  // namespace swimscope::cli
