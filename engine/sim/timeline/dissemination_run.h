#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "engine/sim/frame/lab_dissemination.h"
#include "engine/sim/timeline/branch_follower.h"
#include "engine/sim/timeline/timeline.h"
#include "engine/sim/tracking/dissemination_tracker.h"

namespace swimscope::sim {

/// Follows one update through a cluster: a run of its own goes along the present branch up to what
/// is known of it, finds where the update began, and counts who knows it, against the formula. In
/// slices; ends when the update has had its time. One thread, no clock.
class DisseminationRun {
public:
    DisseminationRun(const Timeline& timeline, const Mark& mark);

    /// Looks how far the branch is known.
    void sync(const Timeline& timeline);
    /// Goes on; true when there is nothing more to do for now.
    bool advance(std::uint64_t budget);
    std::shared_ptr<const LabDissemination> snapshot();

private:
    void restart(const Timeline& timeline);
    void afterEvent();
    void begin();
    base::Duration horizon() const;

    Mark m_mark;
    /// Outlives the run that it watches.
    std::unique_ptr<DisseminationTracker> m_tracker;
    BranchFollower m_follower;
    LabDissemination m_snapshot;
};

/// What the formula says for a cluster as it is now.
SpreadTheory predictSpread(const Cluster& cluster, std::size_t members);

}  // namespace swimscope::sim
