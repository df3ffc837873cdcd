#pragma once

#include <chrono>
#include <map>
#include <string>

#include "engine/monitor/diagnosis/ping/ping_classifier.h"
#include "engine/monitor/diagnosis/ping/ping_statistics.h"
#include "engine/monitor/events/event_record.h"
#include "engine/monitor/recording/store/database.h"

namespace swimscope::recording::storage {

inline constexpr std::chrono::milliseconds kClusterRttBucket = std::chrono::seconds(5);
inline constexpr std::chrono::milliseconds kMaxNodeRttBucket = std::chrono::minutes(5);
/// Longer RTTs are stored as this value.
inline constexpr std::chrono::microseconds kMaxStoredRtt = std::chrono::hours(1);

/// Writes the tables `cluster_rtt` and `node_rtt` for one observed period. A bucket is written
/// once, after it has ended and all its pings have a result.
class RttSummarizer {
public:
    /// `batch` must outlive the summarizer. No bucket begins before `start`.
    RttSummarizer(Batch& batch, base::WallTime start);

    /// Adds the ping result in `event`, if there is one. `nodeCount` determines the length of the
    /// per-node buckets.
    void add(base::WallTime now, const events::SessionEvent& event, std::size_t nodeCount);
    /// Writes the buckets that have ended at `now`.
    void advance(base::WallTime now);
    /// Ends the current buckets at `now` and writes them, without the pings that have no result
    /// yet.
    void finish(base::WallTime now);

private:
    struct Bucket {
        TimeRange time;
        std::map<std::string, diagnosis::PingStatistics> nodes{};
        std::size_t pingCount = 0;

        void add(base::WallTime at, std::chrono::milliseconds length,
                 const diagnosis::PingResult& ping);
    };

    /// Moves the results up to `until` into their buckets.
    void fillBuckets(base::WallTime until);
    void writeEndedBuckets(base::WallTime now);
    void write(const char* sql, TimeRange time, const diagnosis::PingStatistics& pings,
               const std::string& node);

    Batch& m_batch;
    diagnosis::PingClassifier m_classifier;
    /// The results that follow a pending timeout, at most kMaxBucketPings.
    std::multimap<base::WallTime, diagnosis::PingResult> m_results;
    std::size_t m_nodeCount = 0;
    Bucket m_cluster;
    Bucket m_perNode;
};

}  // namespace swimscope::recording::storage
