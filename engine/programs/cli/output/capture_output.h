#pragma once

#include <string>

#include "engine/monitor/capture/file/capture_step.h"
#include "engine/programs/cli/output/text_style.h"

namespace swimscope::cli {

// The end of a capture's output: its extent and the last overheard state of each node.

std::string captureJson(const capture::CaptureSummary& summary,
                        const diagnosis::ClusterStatus& status);
std::string captureText(const capture::CaptureSummary& summary,
                        const diagnosis::ClusterStatus& status, const TextStyle& style);

}  // namespace swimscope::cli
