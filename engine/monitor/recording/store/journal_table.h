#pragma once

#include <cstdint>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/store/database.h"

namespace swimscope::recording::storage {

// The table `journal` repeats the journal entries of the segments, so that a reader gets the
// earlier entries without decoding those segments. A row has the entries of one commit. The table
// is optional. Errors are left in the Database.

/// Adds the statements that store `entries`, which belong to the segment `segmentId`.
void insertJournalRows(Batch& batch, std::int64_t segmentId,
                       std::vector<events::JournalEntry> entries);
/// Returns the last entries before the time `end`, of the segments before `endSegmentId`.
events::JournalHistory queryJournal(Database& database, base::WallTime end,
                                    std::int64_t endSegmentId);

}  // namespace swimscope::recording::storage
