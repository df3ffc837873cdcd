#pragma once

#include <string>
#include <string_view>

#include "engine/sim/script/script.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

/// Parses the statements that define the steps of a lesson.
class LessonReader {
public:
    explicit LessonReader(std::vector<LessonStep>& steps) : m_steps(steps) {}

    /// Parses the rest of a line. Returns false if `keyword` is not a statement of a step. Reports
    /// errors through `reader`. `language` is the keyword's tag, or empty.
    bool read(std::string_view keyword, const std::string& language, std::size_t line,
              TokenReader& reader);

private:
    void readDisplay(TokenReader& reader);
    void readStep(std::size_t line, TokenReader& reader);

    std::vector<LessonStep>& m_steps;
    /// The last "show" statement.
    LessonDisplay m_display;
};

}  // namespace swimscope::sim
