#include "engine/recording/store/leader_table.h"

#include <algorithm>

#include "engine/diagnosis/input/raft_timing.h"

namespace swimscope::recording::storage {

namespace {

constexpr const char* kLeaderTable =
    "CREATE TABLE leaders (from_ms INTEGER, until_ms INTEGER, site TEXT, leader TEXT, "
    "is_outage INTEGER)";

}  // namespace

bool hasLeaderTable(Database& database) {
    return database.queryInteger("SELECT count(*) FROM sqlite_schema WHERE sql = ?",
                                 {kLeaderTable}) > 0;
}

void ensureLeaderTable(Database& database) {
    if (!hasLeaderTable(database)) {
        database.run(kLeaderTable);
    }
}

void LeaderSummarizer::update(base::WallTime now, const diagnosis::ClusterStatus& status) {
    // Of several unrelated sites with one name, only the first has a lane.
    std::map<std::string, State> current;
    for (const diagnosis::PoolSummary& pool : status.pools) {
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            current.try_emplace(raft.site, State{raft.leader, raft.isLeaderless});
        }
    }
    for (const auto& row : m_openRows) {
        if (std::ranges::count(current, row) == 0) {
            const bool isName = !row.second.leader.empty();
            const base::WallTime end = isName ? now - diagnosis::kRaftQueryInterval : now;
            m_batch.push_back(
                {"UPDATE leaders SET until_ms = max(from_ms, ?) WHERE until_ms IS NULL AND site = "
                 "?",
                 {end, row.first}});
        }
    }
    for (const auto& row : current) {
        if (std::ranges::count(m_openRows, row) == 0) {
            m_batch.push_back({"INSERT INTO leaders VALUES (?, NULL, ?, ?, ?)",
                               {now, row.first, row.second.leader, row.second.isOutage}});
        }
    }
    m_openRows = std::move(current);
}

void LeaderSummarizer::closeRows(base::WallTime at) {
    m_batch.push_back({"UPDATE leaders SET until_ms = ? WHERE until_ms IS NULL", {at}});
    m_openRows.clear();
}

}  // namespace swimscope::recording::storage
