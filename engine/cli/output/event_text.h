#pragma once

#include <string>

#include "engine/base/bytes.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// A report as lines for a person, each with the time of day. Routine (answered probes, state
/// exchanges, counters) yields nothing.
std::string eventText(const events::EventRecord& report);

/// Peers' words are shown on a terminal as this writes them.
using base::printable;
using base::printableName;

}  // namespace swimscope::cli
