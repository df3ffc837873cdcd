#pragma once

#include <functional>
#include <string>

#include "engine/common/base/result.h"
#include "engine/monitor/recording/summary.h"

namespace swimscope::recording {

/// The language of a report. The default is English.
struct ReportLanguage {
    /// A BCP 47 tag, such as "zh-CN".
    std::string tag = "en";
    /// Returns a phrase as plain UTF-8 text.
    std::function<std::string(const base::Phrase&)> render = &base::Phrase::english;
};

/// Returns the incident report for `summary.range` as one HTML document without scripts or external
/// resources. Times are local. The numbers of lanes, findings and nodes are limited, and the report
/// states what it omits. Thread-safe if `language.render` is.
std::string renderReport(const RecordingInfo& info, const Summary& summary,
                         const ReportLanguage& language = {});

/// Writes `html` with base::writeFile(). A new file is private, like the recording.
base::Status saveReport(const std::string& path, const std::string& html);

}  // namespace swimscope::recording
