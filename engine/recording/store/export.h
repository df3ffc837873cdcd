#pragma once

#include <string>

#include "engine/base/result.h"
#include "engine/recording/store/database.h"

namespace swimscope::recording::storage {

/// Implements StoreReader::exportRange(). Rows are copied to a new database, so the file has no
/// free pages with data from outside the range.
base::Status exportDatabase(Database& source, TimeRange range, const std::string& path);

}  // namespace swimscope::recording::storage
