#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "engine/base/time.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Formats an event as JSON lines, each with at least "event" and "at". Most events yield one line,
/// a member listing yields one "member" line per member, and periodic metrics yield none. `self` is
/// the local node's name, used as "node" in events about it.
std::string eventJson(const events::EventRecord& report, std::string_view self);

/// Formats a failed result for input that is not a valid command. It has ID 0, which no command
/// uses.
std::string inputErrorJson(const std::string& reason, base::WallTime wall);
/// Formats the response to the "help" command.
std::string helpJson();

}  // namespace swimscope::cli
