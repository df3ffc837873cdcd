#pragma once

#include <string>

#include "engine/monitor/events/state_report.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/text_style.h"

namespace swimscope::cli {

/// Formats each table below a blank line and its summary. Long tables and payloads are truncated.
std::string stateReportText(const diagnosis::StateReport& report, const TextStyle& style);
/// Returns one object per row, with its complete payload.
std::vector<JsonLine> stateReportJson(const diagnosis::StateReport& report, base::WallTime wall,
                                      const payload::SchemaRef& schema = {});

}  // namespace swimscope::cli
