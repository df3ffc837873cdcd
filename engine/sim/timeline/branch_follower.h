#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "engine/sim/timeline/execution.h"
#include "engine/sim/timeline/timeline.h"

namespace swimscope::sim {

/// A second run along the present branch of a timeline, up to what is known of it, for whoever
/// wants to look closer than the timeline's notes do. One thread, no clock.
class BranchFollower {
public:
    /// Makes a run at the beginning of the present branch. Watchers of the former one are free.
    void restart(const Timeline& timeline);
    /// Looks how far the branch is known. False when what was gone through did not happen on it, so
    /// that only a restart helps.
    bool sync(const Timeline& timeline);
    /// Frees the run, which has gone as far as anybody wants; what it went through may still hold.
    void releaseRun() { m_run = nullptr; }

    /// Null before the first restart and after end().
    Execution* run() { return m_run.get(); }
    /// True when the goal is reached. Only while there is a run.
    bool advance(const RunGoal& goal, std::uint64_t budget);
    /// Where it is, or ended.
    const RunPosition& position() const { return m_position; }
    /// The end of what is known.
    const RunPosition& knownEnd() const { return m_knownEnd; }

private:
    bool isConsistentWith(const Branch& branch) const;

    std::unique_ptr<Execution> m_run;
    BranchId m_branch = kNoBranch;
    std::vector<RecordedAction> m_actions;
    /// How many of them have been done.
    std::size_t m_appliedCount = 0;
    RunPosition m_position;
    RunPosition m_knownEnd;
};

}  // namespace swimscope::sim
