#pragma once

#include <cstdint>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/store_reader.h"

/// A segment is stored as one block per commit while it is written, and afterward as one zstd
/// frame. Errors are left in the Database.
namespace swimscope::recording::storage {

/// Returns all segments, oldest first.
std::vector<SegmentInfo> querySegments(Database& database);
/// Returns the uncompressed entries of a segment.
base::Bytes loadSegment(Database& database, std::int64_t id);
/// Returns the entries of a segment as one zstd frame.
base::Bytes compressEntries(Database& database, base::BytesView entries);
/// Returns the blocks of a segment as one zstd frame.
base::Bytes compressBlocks(Database& database, std::int64_t id);
/// Replaces the blocks of all segments with an ID below `endId` by zstd frames.
void compactSegments(Database& database, std::int64_t endId);

}  // namespace swimscope::recording::storage
