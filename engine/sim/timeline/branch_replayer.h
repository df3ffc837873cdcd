#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "engine/sim/timeline/execution.h"
#include "engine/sim/timeline/timeline.h"

namespace swimscope::sim {

/// Reruns the current branch of a simulation's timeline in a second, private simulation. Analyses
/// such as message traces use it to collect details that the displayed run does not record. The
/// replay never goes further than the displayed run has gone on that branch. Single-threaded; uses
/// no system clock.
class BranchReplayer {
public:
    /// Starts a new run at the beginning of the current branch. Listeners of the previous run are
    /// detached.
    void restart(const Timeline& timeline);
    /// Updates knownEnd(), the furthest simulated position, from the timeline. Returns false if the
    /// timeline has switched to a branch whose history differs from the part already replayed.
    /// restart() is then required.
    bool syncWithTimeline(const Timeline& timeline);
    /// Frees the replay's simulation but keeps its position and actions, so that sync() can still
    /// detect a switch to a branch with a different history.
    void releaseRun() { m_run = nullptr; }

    /// Returns the run, or null before the first restart() and after releaseRun().
    Execution* run() { return m_run.get(); }
    /// Advances the run and returns true if the goal was reached. run() must not be null.
    bool advance(const RunGoal& goal, std::uint64_t budget);
    /// Returns the current position, or the last one if the run was released.
    const RunPosition& position() const { return m_position; }
    /// Returns the furthest position that has been simulated on the branch.
    const RunPosition& furthestSimulatedPosition() const { return m_knownEnd; }

private:
    bool isConsistentWith(const Branch& branch) const;

    std::unique_ptr<Execution> m_run;
    BranchId m_branch = kNoBranch;
    std::vector<RecordedAction> m_actions;
    /// Number of actions applied so far.
    std::size_t m_appliedCount = 0;
    RunPosition m_position;
    RunPosition m_knownEnd;
};

}  // namespace swimscope::sim
