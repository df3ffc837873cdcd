#pragma once

#include <atomic>
#include <string>

#include "engine/common/base/result.h"
#include "engine/monitor/events/message_record.h"
#include "engine/monitor/recording/store/database.h"

namespace swimscope::recording::storage {

/// Implements StoreReader::exportRange(). Rows are copied to a new database, so the file has no
/// free pages with data from outside the range. `percent` receives the share of copied segments.
base::Status exportDatabase(Database& source, TimeRange range, const std::string& path,
                            const events::MessagePayloads& payloads, std::atomic<int>& percent);

}  // namespace swimscope::recording::storage
