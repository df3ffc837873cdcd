#pragma once

#include <map>
#include <string>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/store/database.h"

namespace swimscope::recording::storage {

/// Writes the table `leaders`. A row is one value of a diagnosis::RaftSummary. The current rows are
/// left open. The row of a name ends with its evidence: at the previous query, or at the last
/// response of a leader that has failed. No row covers the time until the next value.
class LeaderSummarizer {
public:
    /// `batch` must outlive the summarizer.
    explicit LeaderSummarizer(Batch& batch) : m_batch(batch) {}

    void update(base::WallTime now, const diagnosis::ClusterStatus& status);
    /// Interrupts the row of a leader that was elected again, which two queries cannot show.
    void addElection(base::WallTime now, const std::string& leader);
    void closeRows(base::WallTime at);

private:
    struct State {
        std::string leader = {};
        bool isOutage = false;

        bool operator==(const State&) const = default;
    };

    struct OpenRow {
        State state;
        base::WallTime from;
    };

    void openRow(base::WallTime from, const std::string& site, const State& state);
    void closeRow(base::WallTime until, const std::string& site);

    Batch& m_batch;
    /// By site.
    std::map<std::string, OpenRow> m_openRows;
};

}  // namespace swimscope::recording::storage
