#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/recording/store/store_reader.h"

namespace swimscope::recording {

/// The result of moving a Replayer.
struct ReplayStep {
    /// True if `records` replaces everything returned earlier. The consumer must then clear its
    /// state first. Otherwise `records` continues the previous step.
    bool isReset = false;
    /// The feed of the live session, without its routine entries and reduced by an
    /// events::FeedDigest. A reset includes an events::JournalHistory.
    std::vector<events::FeedRecord> records;
    /// If not empty, the time is in a gap because a segment cannot be read, and this is the reason.
    /// The status is then marked as outdated; see diagnosis::markOutdated().
    base::Phrase damage = {};
};

/// Limits on the replay of one segment, whose contents are untrusted.
struct ReplayLimits {
    /// Memory for the segment, its definitions and the member views that remain in use.
    std::size_t maxBytes = std::size_t{512} << 20;
    /// The segments of a live session need a small fraction of this time.
    std::chrono::nanoseconds maxCpuTime = std::chrono::seconds(30);
};

/// Returns the recorded feed. It runs no analyzer, so the findings are those of the
/// live session, whichever version reads them.
///
/// The part of a segment that is damaged or exceeds the limits is a gap. It is reported as a
/// warning and an outdated status. All methods block, and fail if the segments cannot be listed or
/// StoreReader::progress() is canceled. Not thread-safe.
class Replayer {
public:
    /// `store` must outlive the replayer.
    explicit Replayer(StoreReader& store, ReplayLimits limits = {});
    ~Replayer();

    /// Moves to `time`. A short step forward continues from the current position, and any other
    /// step starts at the preceding keyframe. In a gap, the result is the state at the gap's start.
    base::Result<ReplayStep> seek(base::WallTime time);
    /// Moves forward to `time` without skipping to a keyframe, and passes every record to
    /// `onRecord`. A new replayer starts at the beginning of the recording.
    base::Status play(base::WallTime time,
                      const std::function<void(const events::FeedRecord&)>& onRecord);
    /// Returns the cluster status at the current position, or null before the first one.
    diagnosis::ClusterStatusRef status() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::recording
