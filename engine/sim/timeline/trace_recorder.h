#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "engine/sim/frame/message_trace.h"
#include "engine/sim/timeline/branch_replayer.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/tracking/trace_collector.h"

namespace swimscope::sim {

/// Builds the trace of a time window by replaying the current branch in a separate run and
/// recording the relevant messages and states. It advances incrementally and reuses the run when
/// the window moves forward. Single-threaded; uses no system clock.
class TraceRecorder {
public:
    TraceRecorder(const Timeline& timeline, const TraceWindow& window) : m_window(window) {
        restart(timeline);
    }

    /// Changes the window or the subject.
    void setWindow(const Timeline& timeline, const TraceWindow& window);
    /// Updates how far the timeline's current branch has been simulated. The trace is recorded in a
    /// private replay of that branch, which is restarted if the timeline has switched to a branch
    /// with a different history.
    void syncWithTimeline(const Timeline& timeline);
    /// Processes up to `budget` events. Returns true if there is currently nothing left to do.
    bool advance(std::uint64_t budget);
    /// Returns the trace. The same object is returned until the trace changes.
    std::shared_ptr<const MessageTrace> snapshot();

private:
    bool canReuseRun(const TraceWindow& window) const;
    void restart(const Timeline& timeline);
    /// Returns the time at which recording starts. It is slightly before the window, to capture
    /// messages already in flight.
    base::Instant recordingStart() const;
    RunGoal goal() const;

    TraceWindow m_window;
    /// Declared before m_replayer so that the collector outlives the run that it listens to.
    std::unique_ptr<TraceCollector> m_collector;
    BranchReplayer m_replayer;
    bool m_done = false;
    std::shared_ptr<const MessageTrace> m_snapshot;
    std::uint64_t m_snapshotChanges = 0;
    std::uint64_t m_revision = 0;
};

}  // namespace swimscope::sim
