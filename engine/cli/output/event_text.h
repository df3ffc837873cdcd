#pragma once

#include <optional>
#include <string>

#include "engine/base/bytes.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Formats an event as human-readable lines, each with the time of day. Routine events (successful
/// probes, push/pulls, periodic metrics) yield an empty string.
std::string eventText(const events::EventRecord& report);
/// Returns a line for received gossip, a failed poll or rejected input. Empty for other events.
std::string gossipText(const poller::PollerEvent& event);

/// Text received from peers must be escaped with these functions before it is printed.
using base::printable;
using base::printableName;

}  // namespace swimscope::cli
