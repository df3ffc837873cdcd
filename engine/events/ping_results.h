#pragma once

#include <optional>
#include <vector>

#include "engine/diagnosis/ping/ping_classifier.h"
#include "engine/events/event_record.h"

namespace swimscope::events {

/// Applies diagnosis::readPing() to any event of a session.
std::optional<diagnosis::PingResult> readPing(base::Instant now, const SessionEvent& event);

/// Passes any event of a session to `classifier`, and returns the results that have become final.
std::vector<diagnosis::PingResult> classifyPings(diagnosis::PingClassifier& classifier,
                                                 const EventRecord& record);

}  // namespace swimscope::events
