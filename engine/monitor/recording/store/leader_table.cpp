#include "engine/monitor/recording/store/leader_table.h"

#include <algorithm>

#include "engine/monitor/diagnosis/input/raft_timing.h"

namespace swimscope::recording::storage {

namespace {

/// Returns how long ago `leader`, which the series no longer names, last showed that it leads.
base::Duration measureEvidenceAge(const diagnosis::ClusterStatus& status,
                                  const std::string& leader) {
    constexpr base::Duration kInterval = diagnosis::kRaftQueryInterval;
    const diagnosis::MemberStatus* node = status.find(leader);
    if (!node || !node->lastResponseTime()) {
        return kInterval;
    }
    if (node->verdict() == diagnosis::Verdict::Alive && !node->history()->currentAbsence) {
        return kInterval;
    }
    // Followers name a failed leader until their heartbeat timeout. An older response only shows
    // that the node was not sampled.
    return std::clamp<base::Duration>(status.at - *node->lastResponseTime(), kInterval,
                                      3 * kInterval);
}

}  // namespace

void LeaderSummarizer::update(base::WallTime now, const diagnosis::ClusterStatus& status) {
    // Of several unrelated sites with one name, only the first has a lane.
    std::map<std::string, State> current;
    for (const diagnosis::PoolSummary& pool : status.pools) {
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            current.try_emplace(raft.site, State{raft.leader, raft.isLeaderless});
        }
    }
    for (auto row = m_openRows.begin(); row != m_openRows.end();) {
        const auto& [site, open] = *row;
        const auto next = current.find(site);
        if (next != current.end() && next->second == open.state) {
            ++row;
            continue;
        }
        const std::string& leader = open.state.leader;
        closeRow(leader.empty() ? now : now - measureEvidenceAge(status, leader), site);
        row = m_openRows.erase(row);
    }
    for (const auto& [site, state] : current) {
        if (!m_openRows.contains(site)) {
            openRow(now, site, state);
        }
    }
}

void LeaderSummarizer::addElection(base::WallTime now, const std::string& leader) {
    const base::WallTime previousQuery = now - diagnosis::kRaftQueryInterval;
    for (const auto& [site, open] : m_openRows) {
        // A newer row began with this election.
        if (open.state.leader == leader && open.from < previousQuery) {
            closeRow(previousQuery, site);
            openRow(now, site, open.state);
        }
    }
}

void LeaderSummarizer::openRow(base::WallTime from, const std::string& site, const State& state) {
    m_batch.push_back({"INSERT INTO leaders VALUES (?, NULL, ?, ?, ?)",
                       {from, site, state.leader, state.isOutage}});
    m_openRows[site] = OpenRow{state, from};
}

void LeaderSummarizer::closeRow(base::WallTime until, const std::string& site) {
    m_batch.push_back(
        {"UPDATE leaders SET until_ms = max(from_ms, ?) WHERE until_ms IS NULL AND site = ?",
         {until, site}});
}

void LeaderSummarizer::closeRows(base::WallTime at) {
    m_batch.push_back({"UPDATE leaders SET until_ms = ? WHERE until_ms IS NULL", {at}});
    m_openRows.clear();
}

}  // namespace swimscope::recording::storage
