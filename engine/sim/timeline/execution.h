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

/// How far a run shall go: whichever of the two is reached first. With a time, whatever was done at
/// that very place is done too; with steps alone, what was done behind them waits.
struct RunGoal {
    base::Instant until = base::Instant::max();
    std::uint64_t steps = UINT64_MAX;

    static RunGoal at(const RunPosition& position) { return {position.at, position.steps}; }
};

/// One execution of a script and of interventions at their places: the same script and
/// interventions give the same trace, so a run is rewound by running another one. Advances in
/// pieces, for whoever must look at something else now and then.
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
    RunPosition position() const { return {m_cluster.steps(), m_cluster.now()}; }
    /// When something happens next, interventions included.
    std::optional<base::Instant> next() const;

    /// Handles at most `budget` events; true when the goal is reached.
    bool advance(const RunGoal& goal, std::uint64_t budget);
    /// Does it here, and forgets the interventions that would have come later. An error is one
    /// sentence, and nothing has changed.
    base::Status applyAction(const LabAction& action);

    /// Those that are still to come are others; those that have been done stay.
    void setActions(const std::vector<RecordedAction>& actions);
    /// Those of the whole run, and how many of them have been done.
    const std::vector<RecordedAction>& actions() const { return m_actions; }
    std::size_t appliedCount() const { return m_appliedCount; }
    /// Interventions that could not be done where they were said to belong.
    const std::vector<base::Phrase>& problems() const { return m_problems; }

    /// Who looks closer than the notes do; the watcher is taken off before it goes.
    void addListener(RunListener* listener) { m_cluster.addListener(listener); }
    void removeListener(RunListener* listener) { m_cluster.removeListener(listener); }
    /// Who hears the nodes from now on; nobody by default.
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
