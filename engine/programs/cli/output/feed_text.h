#pragma once

#include <string>

#include "engine/common/base/bytes.h"
#include "engine/monitor/events/feed.h"
#include "engine/programs/cli/output/text_style.h"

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

/// Returns one indented line for each of the phrases that `text` concatenates, such as the risks of
/// a join. Each line starts with a line break.
std::string formatSentenceLines(const base::Phrase& text);

/// Returns the reason why a join has not succeeded in time. `seedFailure` is the diagnosis of a
/// seed, if there is one.
std::string explainStalledJoin(const events::ConnectionState& state,
                               const base::Phrase& seedFailure);

}  // namespace swimscope::cli
