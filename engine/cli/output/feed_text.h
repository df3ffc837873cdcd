#pragma once

#include <string>

#include "engine/base/bytes.h"
#include "engine/cli/output/text_style.h"
#include "engine/events/feed.h"

namespace swimscope::cli {

/// Returns a line with the time of day. Pads `label`, so that all texts start in one column.
std::string formatLogLine(base::WallTime time, std::string label, const std::string& text);

std::string entryText(const events::JournalEntry& entry, const TextStyle& style = {});
/// Includes the metrics of the result, but not its member list.
std::string resultText(const events::CommandResult& result, base::WallTime time);
/// Empty for a change of the polling.
std::string sessionText(const events::SessionUpdate& update, base::WallTime time);

/// Text received from peers must be escaped with these functions before it is printed.
using base::printable;
using base::printableName;

}  // namespace swimscope::cli
