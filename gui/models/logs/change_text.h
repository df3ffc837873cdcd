#pragma once

#include "gui/models/logs/event_text.h"

namespace swimscope::gui {

/// Whom it is about: the member, or the culprits of a finding.
QStringList selectedCellNodes(const diagnosis::Change& change);
/// What happened in the cluster, as a line of the event log: dated when it happened, not when we
/// learnt of it.
EventLine makeChangeLine(const events::EventRecord& report, const diagnosis::Change& change);

}  // namespace swimscope::gui
