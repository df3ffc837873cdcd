#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "engine/recording/store/database.h"

/// Reads and validates the summary tables. All functions require a transaction and a range within
/// the epoch and kLatestTime. Errors are left in the Database.
namespace swimscope::recording::storage {

/// Decoded findings by row ID, start and end. A row never changes after its finding is resolved.
using FindingCache = std::map<std::tuple<std::int64_t, WallTime, WallTime>, diagnosis::Finding>;

/// Fills `observed` and `findings`. Afterward, `cache` contains the resolved findings of the range.
void queryOutline(Database& database, TimeRange range, FindingCache& cache, Summary& summary);
/// Fills `nodes`, `events`, `suspicions` and `rtt`.
void queryDetails(Database& database, TimeRange range, Summary& summary);
/// Returns the last `limit` events, oldest first.
std::vector<SummaryEvent> queryEvents(Database& database, TimeRange range, std::size_t limit);
std::vector<RttRollup> queryNodeRtt(Database& database, const std::string& node, TimeRange range);

}  // namespace swimscope::recording::storage
