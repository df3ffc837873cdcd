#pragma once

#include <vector>

#include "engine/events/event_record.h"

namespace swimscope::events {

/// What a mailbox holds at one take, in order.
struct EventBatch {
    std::vector<EventRecord> records;
    /// Reports dropped since the last take (samples and traces first).
    std::uint64_t dropped = 0;
};

/// Nothing when it tells of something else.
const swim::JoinedBatch* asBulkJoin(const EventRecord& record);

/// For whoever keeps a row for each member: of many who came at once each has a report of its own.
void expandBulkJoins(std::vector<EventRecord>& records);

}  // namespace swimscope::events
