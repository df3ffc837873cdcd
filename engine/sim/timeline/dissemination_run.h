#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "engine/sim/frame/lab_dissemination.h"
#include "engine/sim/timeline/branch_replayer.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/tracking/dissemination_tracker.h"

namespace swimscope::sim {

/// Measures how one update spreads. It replays the current branch in a separate run, finds where
/// the update started, and counts the informed nodes for comparison with the theoretical curve. It
/// advances incrementally and stops when the tracking time expires. Single-threaded; uses no system
/// clock.
class DisseminationRun {
public:
    DisseminationRun(const Timeline& timeline, const TimelineMark& mark);

    /// Updates how far the timeline's current branch has been simulated. The measurement uses a
    /// private replay of that branch, which is restarted if the timeline has switched to a branch
    /// with a different history.
    void syncWithTimeline(const Timeline& timeline);
    /// Processes up to `budget` events. Returns true if there is currently nothing left to do.
    bool advance(std::uint64_t budget);
    std::shared_ptr<const LabDissemination> snapshot();

private:
    void restart(const Timeline& timeline);
    void updateTracking();
    void beginTracking();
    base::Duration trackingDuration() const;

    TimelineMark m_mark;
    /// Declared before m_replayer so that the tracker outlives the run that it listens to.
    std::unique_ptr<DisseminationTracker> m_tracker;
    BranchReplayer m_replayer;
    LabDissemination m_snapshot;
};

/// Returns the theoretical dissemination curve for the cluster's current settings.
DisseminationPrediction predictDissemination(const Cluster& cluster, std::size_t members);

}  // namespace swimscope::sim
