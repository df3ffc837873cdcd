#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/sim/cluster/cluster.h"
#include "engine/sim/script/script.h"
#include "engine/sim/script/script_player.h"
#include "engine/sim/timeline/lab_action.h"
#include "engine/sim/tracking/run_curve.h"
#include "engine/sim/tracking/run_log.h"

namespace swimscope::sim {

/// The point at which a run stops: a time or a number of processed events, whichever is reached
/// first. If a recorded user action lies exactly at that point, the run stops after the action when
/// `until` is set, and before the action when only `steps` is set.
struct RunGoal {
    base::Instant until = base::Instant::max();
    std::uint64_t steps = UINT64_MAX;

    static RunGoal fromPosition(const RunPosition& position) {
        return {position.at, position.steps};
    }
};

/// Runs a simulation script and replays the user's recorded lab actions at their recorded
/// positions. The same inputs produce the same trace, so a run is rewound by starting a new
/// execution. An execution advances in bounded increments to keep the caller responsive.
class Execution {
public:
    using EventHandler = std::function<void(const events::EventRecord&)>;

    Execution(std::shared_ptr<const Script> script, std::vector<RecordedAction> actions);
    ~Execution();
    Execution(const Execution&) = delete;
    Execution& operator=(const Execution&) = delete;

    const Cluster& cluster() const { return m_cluster; }
    const RunLog& log() const { return m_log; }
    const RunCurve& curve() const { return m_curve; }
    const ScriptPlayer& player() const { return m_player; }
    RunPosition position() const { return {m_cluster.stepCount(), m_cluster.now()}; }
    /// Returns the time of the next event or action, or nullopt if there is none.
    std::optional<base::Instant> nextEventTime() const;

    /// Processes at most `budget` events. Returns true if the goal was reached.
    bool advance(const RunGoal& goal, std::uint64_t budget);
    /// Applies an action at the current position and discards all later actions. On error, nothing
    /// is changed.
    base::Status applyAction(const LabAction& action);

    /// Replaces the actions that have not been applied yet. Actions that were already applied are
    /// unchanged.
    void setActions(const std::vector<RecordedAction>& actions);
    /// Returns all recorded lab actions, including those that have not been applied yet.
    const std::vector<RecordedAction>& actions() const { return m_actions; }
    /// Returns the number of actions that have been applied.
    std::size_t appliedCount() const { return m_appliedCount; }
    /// Returns the errors of actions that could not be replayed at their recorded position.
    const std::vector<base::Phrase>& problems() const { return m_problems; }

    /// Adds a listener for detailed analysis. It must be removed before it is destroyed.
    void addListener(RunListener* listener) { m_cluster.addListener(listener); }
    void removeListener(RunListener* listener) { m_cluster.removeListener(listener); }
    /// Sets the handler for node events. There is none by default.
    void setEventHandler(EventHandler handler) { m_log.setEventHandler(std::move(handler)); }

private:
    bool isActionDue(const RunGoal& goal) const;
    void replayAction();

    std::shared_ptr<const Script> m_script;
    std::vector<RecordedAction> m_actions;
    std::size_t m_appliedCount = 0;
    void finishScript(const RunGoal& goal, const std::optional<base::Instant>& event);

    bool m_finished = false;
    std::vector<base::Phrase> m_problems;
    Cluster m_cluster;
    RunLog m_log;
    RunCurve m_curve;
    ScriptPlayer m_player;
};

}  // namespace swimscope::sim
