#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "engine/sim/frame/message_trace.h"
#include "engine/sim/timeline/branch_follower.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/tracking/trace_collector.h"

namespace swimscope::sim {

/// Makes the trace of a window: a run of its own goes along the present branch up to what is
/// known of it, and everything that matters is written down on the way through the window. In
/// slices; where the window moves on, it goes on from where it is. One thread, no clock.
class TraceRecorder {
public:
    TraceRecorder(const Timeline& timeline, const TraceWindow& window) : m_window(window) {
        restart(timeline);
    }

    /// Another window or subject from now on.
    void setWindow(const Timeline& timeline, const TraceWindow& window);
    /// Looks how far the branch is known.
    void sync(const Timeline& timeline);
    /// Goes on; true when there is nothing more to do for now.
    bool advance(std::uint64_t budget);
    /// The same one while there is nothing new.
    std::shared_ptr<const MessageTrace> snapshot();

private:
    bool canReuseRun(const TraceWindow& window) const;
    void restart(const Timeline& timeline);
    /// From here on everything is written down; a little before the window, for what is under way
    /// when it begins.
    base::Instant recordingStart() const;
    RunGoal goal() const;

    TraceWindow m_window;
    /// Outlives the run that it watches.
    std::unique_ptr<TraceCollector> m_collector;
    BranchFollower m_follower;
    bool m_done = false;
    std::shared_ptr<const MessageTrace> m_snapshot;
    std::uint64_t m_snapshotChanges = 0;
    std::uint64_t m_revision = 0;
};

}  // namespace swimscope::sim
