#pragma once

#include "engine/monitor/events/journal_entry.h"

namespace swimscope::events {

/// Returns true if the history and the metrics count `entry` as one suspicion. A verdict that only
/// repeats the suspicion of another entry is not counted.
inline bool isCountedSuspicion(const JournalEntry& entry) {
    return entry.kind == JournalKind::Suspected && entry.count > 0;
}

}  // namespace swimscope::events
