#pragma once

#include "gui/models/logs/event_text.h"

namespace swimscope::gui {

/// Returns the display name of the node that changed. For a finding, returns the names of the nodes
/// identified as the cause.
QStringList affectedNodes(const diagnosis::Change& change);
/// Converts a cluster change to an event log line, dated when the change happened rather than when
/// it was detected.
EventLine makeChangeLine(const events::EventRecord& report, const diagnosis::Change& change);

}  // namespace swimscope::gui
