#pragma once

#include <vector>

#include "engine/events/event_record.h"

namespace swimscope::events {

/// The events removed from an EventQueue by one take(), in order.
struct EventBatch {
    std::vector<EventRecord> records;
    /// Number of events dropped since the last take(). Nonessential events, such as RTT samples and
    /// periodic metrics, are dropped first.
    std::uint64_t dropped = 0;
};

/// Returns the record's bulk join event, or null if it contains a different event.
const swim::NodeJoinBatch* asBulkJoin(const EventRecord& record);

/// Replaces each bulk join event with one event per node, for consumers that display a row for
/// each.
void expandBulkJoins(std::vector<EventRecord>& records);

}  // namespace swimscope::events
