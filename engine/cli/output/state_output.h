#pragma once

#include <string>

#include "engine/cli/output/json_line.h"
#include "engine/cli/output/text_style.h"
#include "engine/events/state_report.h"

namespace swimscope::cli {

/// Formats each table below a blank line and its summary. Long tables and payloads are truncated.
std::string stateReportText(const diagnosis::StateReport& report, const TextStyle& style);
/// Returns one object per row, with its complete payload.
std::vector<JsonLine> stateReportJson(const diagnosis::StateReport& report, base::WallTime wall);

}  // namespace swimscope::cli
