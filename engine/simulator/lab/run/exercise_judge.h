#pragma once

#include <optional>

#include "engine/simulator/lab/lesson/lesson.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/script/assertion_checker.h"

namespace swimscope::lab {

struct ExerciseResult {
    bool isSolved = false;
    Translations explanation;
    base::Instant at{};
};

/// Decides the result of an exercise.
///
/// - The exercise starts at the end of the script. Assertions about the past ignore earlier events.
/// - There is no result before the student's first action, and the first result is final.
/// - A wrong action is rejected after its delay, so it cannot succeed by luck.
/// - Otherwise, a failure condition rejects the answer, and the exercise is solved when all goals
///   are true at the same instant.
class ExerciseJudge final : private sim::RunListener {
public:
    /// Both references must outlive the judge.
    ExerciseJudge(sim::Cluster& cluster, const Exercise& exercise, base::Instant start);
    ~ExerciseJudge() override;
    ExerciseJudge(const ExerciseJudge&) = delete;
    ExerciseJudge& operator=(const ExerciseJudge&) = delete;

    void handleAction(const sim::Fault& fault);
    bool hasMistake() const { return m_mistake != nullptr; }
    /// Call this after all events of an instant, and after each action.
    void update();
    const std::optional<ExerciseResult>& result() const { return m_result; }

private:
    void onEvent(const sim::HostEvent& record) override;
    bool isTrue(const sim::ScriptAssertion& assertion) const;
    bool isFailedProbeOfGoal(const sim::HostEvent& record) const;

    sim::Cluster& m_cluster;
    const Exercise& m_exercise;
    const base::Instant m_start;
    sim::AssertionHistory m_history;
    /// The latest instant at which the probe of Exercise::failedProbe has failed.
    std::optional<base::Instant> m_probeFailedAt;
    bool m_hasAction = false;
    /// The first wrong action, and the time of its rejection.
    const Exercise::Offer* m_mistake = nullptr;
    base::Instant m_rejectAt{};
    std::optional<ExerciseResult> m_result;
};

}  // namespace swimscope::lab
