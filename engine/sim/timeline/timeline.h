#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/result.h"
#include "engine/sim/timeline/execution.h"

namespace swimscope::sim {

/// Branches are numbered from 1 in order of creation.
using BranchId = std::uint32_t;
inline constexpr BranchId kNoBranch = 0;

/// One alternative history of a run, defined by its list of actions.
struct Branch {
    BranchId id = kNoBranch;
    BranchId parent = kNoBranch;
    /// Position at which the branch diverges from its parent.
    RunPosition fork;
    std::string name;
    std::vector<RecordedAction> actions;
    /// The furthest position simulated on this branch.
    RunPosition end;
    std::vector<TimelineMark> marks;
};

/// A seekable simulation run and its branches (alternative histories). Seeking backward replays the
/// deterministic run from the start, so a position on a branch always has the same state. Applying
/// an action after a rewind creates a new branch. Applying an action at the end of a branch extends
/// that branch. Single-threaded; uses no system clock.
class Timeline {
public:
    explicit Timeline(std::shared_ptr<const Script> script,
                      std::vector<RecordedAction> actions = {});
    ~Timeline();

    const std::shared_ptr<const Script>& script() const { return m_script; }
    const Execution& run() const { return *m_run; }
    const std::vector<Branch>& branches() const { return m_branches; }
    const Branch& branch() const { return m_branches[m_branch - 1]; }
    /// Returns the furthest position simulated on the current branch.
    RunPosition end() const { return branch().end; }
    /// Sets the handler for node events. It is not called while seeking.
    void setEventHandler(Execution::EventHandler handler);

    /// Advances along the current branch and returns true if the goal was reached. Must not be
    /// called while seeking.
    bool advance(const RunGoal& goal, std::uint64_t budget);

    /// Starts seeking to a position on a branch. The current run stays available until the seek
    /// completes. Returns an error if the branch does not exist.
    base::Status seek(BranchId branch, const RunGoal& goal);
    /// Continues the seek for up to `budget` events. Returns true when it is complete and run() is
    /// at the target.
    bool advanceSeek(std::uint64_t budget);
    /// Returns the progress of the seek, from 0 to 1.
    double seekProgress() const;
    /// Cancels the seek. A forward seek advances the current run, which then stays at the position
    /// that it has reached. A seek that must replay from the start uses a separate run, so
    /// canceling it leaves the current position unchanged.
    void cancelSeek();

    /// Applies an action at the current position. On error, the run is unchanged.
    base::Status applyAction(const LabAction& action);
    /// Undoes the last action. Starts seeking to the position of that action on a branch that does
    /// not contain it.
    base::Status undo();
    /// Starts seeking to just after the most recently undone action.
    base::Status redo();
    bool canUndo() const { return m_run->appliedCount() > 0; }
    bool canRedo() const { return !m_undone.empty(); }
    base::Status rename(BranchId branch, std::string name);

private:
    struct PendingSeek {
        BranchId branch = kNoBranch;
        RunGoal goal;
        /// The separate run that replays from the start to reach the seek target. Null if the
        /// target can be reached by advancing the current run.
        std::unique_ptr<Execution> run;
        RunPosition from;
    };

    Branch& at(BranchId id) { return m_branches[id - 1]; }
    bool hasBranch(BranchId id) const { return id >= 1 && id <= m_branches.size(); }
    BranchId addBranch(std::string name, std::vector<RecordedAction> actions);
    BranchId findBranch(const std::vector<RecordedAction>& actions) const;
    bool canSeekWithoutReplay(BranchId branch, const RunGoal& goal) const;
    void updateBranch();

    std::shared_ptr<const Script> m_script;
    std::unique_ptr<Execution> m_run;
    std::vector<Branch> m_branches;
    BranchId m_branch = kNoBranch;
    std::optional<PendingSeek> m_seek;
    /// Stack of the branches and positions of undone actions.
    std::vector<std::pair<BranchId, RunPosition>> m_undone;
    Execution::EventHandler m_eventHandler;
};

}  // namespace swimscope::sim
