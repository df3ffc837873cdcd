#pragma once

#include <string>

#include "tests/studies/papers/study.h"

namespace swimscope::sim {

/// Formats a study as text: its settings, aligned tables and summary metrics.
std::string studyText(const StudyResult& result);

/// Formats a number with up to four significant digits and no trailing zeros.
std::string formatCompactNumber(double number);

}  // namespace swimscope::sim
