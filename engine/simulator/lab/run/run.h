#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/simulator/lab/lesson/lesson.h"
#include "engine/simulator/lab/run/exercise_judge.h"
#include "engine/simulator/lab/scene/narrator.h"
#include "engine/simulator/lab/scene/recorder.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/script/script_player.h"

namespace swimscope::lab {

/// Returns the number of nodes of a script, including those that it adds during the run.
std::size_t countNodes(const sim::Script& script);

/// Returns true if `actions`, which are sorted by time, solve the lesson's exercise within two
/// virtual minutes after the last one.
bool solvesExercise(const Lesson& lesson, const std::vector<Action>& actions);

/// One execution of a lesson's script and of the user's actions. Lessons, exercises, the free lab
/// and replays all use it. Single-threaded; reads no system clock.
///
/// A run stops only between instants, and an action follows all events of its instant. The same
/// script, protocol and actions therefore give the same trace, however the run is advanced. To
/// rewind, start a new run.
class Run {
public:
    /// `lesson` must outlive the run. `actions` are sorted by time, and are applied when the run
    /// reaches them.
    Run(const Lesson& lesson, sim::Protocol protocol, std::vector<Action> actions = {});

    const Lesson& lesson() const { return m_lesson; }
    sim::Protocol protocol() const { return m_cluster.options().protocol; }
    const sim::Cluster& cluster() const { return m_cluster; }
    const Recorder& recorder() const { return m_recorder; }
    const Narrator& narrator() const { return m_narrator; }
    base::Instant now() const { return m_cluster.now(); }
    /// Returns the time of the next event, action or possible moment, or else Instant::max().
    base::Instant nextInstant() const;

    /// Runs until the time `until`, but stops early after about `budget` events. Returns true if
    /// that time was reached. An earlier time than now() counts as now().
    bool advance(base::Instant until, std::uint64_t budget = UINT64_MAX);
    /// Applies a fault now and discards the actions that have not been applied yet. On error,
    /// nothing is changed.
    base::Status apply(const sim::Fault& fault);

    /// Returns all actions, including those that the run has not reached.
    const std::vector<Action>& actions() const { return m_actions; }
    std::span<const Action> appliedActions() const {
        return std::span(m_actions).first(m_appliedCount);
    }
    /// Returns the failed assertions of the script, and the faults that could not be applied.
    std::vector<base::Phrase> problems() const;
    /// Returns nullopt while the exercise is open, or if there is none.
    std::optional<ExerciseResult> exerciseResult() const;
    /// Returns true after a wrong action of the exercise.
    bool hasMistake() const { return m_judge && m_judge->hasMistake(); }

private:
    void finishInstant(base::Instant instant);
    base::Status applyFault(const sim::Fault& fault);

    const Lesson& m_lesson;
    std::vector<Action> m_actions;
    std::size_t m_appliedCount = 0;
    bool m_hasScriptEnded = false;
    std::vector<base::Phrase> m_problems;
    sim::Cluster m_cluster;
    sim::ScriptPlayer m_player;
    Recorder m_recorder;
    Narrator m_narrator;
    std::optional<ExerciseJudge> m_judge;
};

}  // namespace swimscope::lab
