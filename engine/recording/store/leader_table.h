#pragma once

#include <map>
#include <string>

#include "engine/diagnosis/status/cluster_status.h"
#include "engine/recording/store/database.h"

/// The table `leaders`, which a recording of version 0.6.0 or earlier lacks.
namespace swimscope::recording::storage {

bool hasLeaderTable(Database& database);
void ensureLeaderTable(Database& database);

/// Writes the table. A row is one value of a diagnosis::RaftSummary. The current rows are left
/// open. The loss of a leader is detected up to one query interval late, so the row of a name ends
/// that long before the change. No row covers the time in between.
class LeaderSummarizer {
public:
    /// `batch` must outlive the summarizer.
    explicit LeaderSummarizer(Batch& batch) : m_batch(batch) {}

    void update(base::WallTime now, const diagnosis::ClusterStatus& status);
    void closeRows(base::WallTime at);

private:
    struct State {
        std::string leader = {};
        bool isOutage = false;

        bool operator==(const State&) const = default;
    };

    Batch& m_batch;
    /// By site.
    std::map<std::string, State> m_openRows;
};

}  // namespace swimscope::recording::storage
