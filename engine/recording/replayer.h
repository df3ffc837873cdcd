#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <vector>

#include "engine/base/result.h"
#include "engine/events/event_record.h"
#include "engine/recording/store/store_reader.h"

namespace swimscope::recording {

/// The result of moving a Replayer.
struct ReplayStep {
    /// True if `records` replaces everything returned earlier. The consumer must then clear its
    /// state first. Otherwise `records` continues the previous step.
    bool isReset = false;
    /// The events that a live session emitted, with only the last events::StatusUpdated.
    std::vector<events::EventRecord> records;
};

/// Limits on the replay of one segment, whose contents are untrusted.
struct ReplayLimits {
    /// Memory for the segment, its definitions and the member views that remain in use.
    std::size_t maxBytes = std::size_t{512} << 20;
    /// A live session ends a segment after a small fraction of this time.
    std::chrono::nanoseconds maxCpuTime = std::chrono::seconds(30);
};

/// Runs the recorded inputs through a diagnosis::Analyzer. All methods block, and fail if a segment
/// exceeds the limits or StoreReader::progress() is canceled. Not thread-safe.
class Replayer {
public:
    /// `store` must outlive the replayer.
    explicit Replayer(StoreReader& store, ReplayLimits limits = {});
    ~Replayer();

    /// Moves to `time`. A short step forward continues from the current position, and any other
    /// step starts at the preceding keyframe. In a gap, the result is the state at the gap's start.
    /// Fails if the segment is damaged; other segments remain usable.
    base::Result<ReplayStep> seek(base::WallTime time);
    /// Moves forward to `time` without skipping to a keyframe, and passes every event to `onEvent`.
    /// A new replayer starts at the beginning of the recording.
    base::Status play(base::WallTime time,
                      const std::function<void(const events::EventRecord&)>& onEvent);
    /// Returns the cluster status at the current position, or null before the first evaluation.
    diagnosis::ClusterStatusRef status() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::recording
