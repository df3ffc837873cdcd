#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/recording/store/database.h"

/// Reads and validates the summary tables. All functions require a transaction and a range within
/// the epoch and kLatestTime. Errors are left in the Database.
namespace swimscope::recording::storage {

/// Decoded findings by row ID, start and end. Version 0.4.0 can extend a resolved row.
using FindingCache =
    std::map<std::tuple<std::int64_t, base::WallTime, base::WallTime>, diagnosis::Finding>;

/// Fills `observed` and `findings`. Afterward, `cache` contains the resolved findings of the range.
void queryOutline(Database& database, TimeRange range, FindingCache& cache, Summary& summary);
/// See StoreReader::readSavedNodes().
std::vector<diagnosis::SavedMember> querySavedNodes(Database& database);
/// See StoreReader::readLastState().
diagnosis::HistoryRestored queryLastState(Database& database);
/// Fills `nodes`, `events`, `suspicions` and `rtt`.
void queryDetails(Database& database, TimeRange range, Summary& summary);
/// Returns the last `limit` events, oldest first.
std::vector<SummaryEvent> queryEvents(Database& database, TimeRange range, std::size_t limit);
std::vector<RttRollup> queryNodeRtt(Database& database, const std::string& node, TimeRange range);

}  // namespace swimscope::recording::storage
