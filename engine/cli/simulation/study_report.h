#pragma once

#include <string>

#include "engine/sim/studies/study.h"

namespace swimscope::cli {

/// Formats a study as text: its settings, aligned tables and summary metrics.
std::string studyText(const sim::StudyResult& result);
/// Formats a study as one JSON line with its name, settings, one field per metric and the table
/// rows.
std::string studyJson(const sim::StudyResult& result);
/// Formats a study as CSV. The settings and table titles are written as comment lines.
std::string studyCsv(const sim::StudyResult& result);
/// Renders all charts, stacked vertically, as one SVG image.
std::string studySvg(const sim::StudyResult& result);

/// Formats a number with up to four significant digits and no trailing zeros.
std::string formatCompactNumber(double number);

}  // namespace swimscope::cli
