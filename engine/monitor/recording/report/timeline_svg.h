#pragma once

#include "engine/monitor/recording/report/markup.h"
#include "engine/monitor/recording/report/report.h"
#include "engine/monitor/recording/report/report_contents.h"

namespace swimscope::recording::report {

/// Returns an SVG element with the incident bands, the node lanes, the RTT chart and the gaps. The
/// layout is that of the Timeline page. Colors come from the classes in the report's style sheet.
Markup drawTimeline(const ReportContents& contents, const ReportLanguage& language);

}  // namespace swimscope::recording::report
