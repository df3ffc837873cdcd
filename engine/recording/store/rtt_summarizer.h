#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/events/event_record.h"
#include "engine/recording/store/database.h"

namespace swimscope::recording::storage {

inline constexpr std::chrono::milliseconds kClusterRttBucket = std::chrono::seconds(5);
inline constexpr std::chrono::milliseconds kMaxNodeRttBucket = std::chrono::minutes(5);
/// Longer RTTs are stored as this value.
inline constexpr std::chrono::microseconds kMaxStoredRtt = std::chrono::hours(1);

/// Writes the tables `cluster_rtt` and `node_rtt` for one observed period. A bucket is written
/// once, after it has ended.
class RttSummarizer {
public:
    /// `batch` must outlive the summarizer. No bucket begins before `start`.
    RttSummarizer(Batch& batch, base::WallTime start);

    /// Adds the ping result in `event`, if there is one. `nodeCount` determines the length of the
    /// per-node buckets.
    void add(base::WallTime now, const events::SessionEvent& event, std::size_t nodeCount);
    /// Writes the buckets that have ended at `now`.
    void advance(base::WallTime now);
    /// Ends the current buckets at `now` and writes them.
    void finish(base::WallTime now);

private:
    struct Pings {
        /// In microseconds.
        std::vector<std::uint32_t> rtts;
        std::uint32_t lost = 0;
    };
    struct Bucket {
        TimeRange time;
        std::map<std::string, Pings> nodes{};
        std::size_t pingCount = 0;

        void add(base::WallTime now, std::chrono::milliseconds length, const std::string& node,
                 std::optional<base::Duration> rtt, bool isLate);
    };

    void write(const char* sql, TimeRange time, Pings& pings, const std::string& node);

    Batch& m_batch;
    Bucket m_cluster;
    Bucket m_perNode;
};

}  // namespace swimscope::recording::storage
