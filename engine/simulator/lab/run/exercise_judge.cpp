#include "engine/simulator/lab/run/exercise_judge.h"

#include <algorithm>

#include "engine/simulator/sim/script/fault_text.h"

namespace swimscope::lab {

ExerciseJudge::ExerciseJudge(sim::Cluster& cluster, const Exercise& exercise, base::Instant start)
    : m_cluster(cluster), m_exercise(exercise), m_start(start) {
    cluster.addListener(this);
}

ExerciseJudge::~ExerciseJudge() {
    m_cluster.removeListener(this);
}

void ExerciseJudge::onEvent(const sim::HostEvent& record) {
    if (record.instant < m_start || m_result) {
        return;
    }
    m_history.onEvent(record);
    if (isFailedProbeOfGoal(record)) {
        m_probeFailedAt = record.instant;
    }
}

bool ExerciseJudge::isFailedProbeOfGoal(const sim::HostEvent& record) const {
    const auto* failed = std::get_if<swim::ProbeFailed>(&record.event);
    const std::optional<Exercise::FailedProbe>& goal = m_exercise.failedProbe;
    // A script can name a node before the line that adds it.
    if (!failed || !goal || goal->target > m_cluster.size()) {
        return false;
    }
    return record.observer == goal->prober && failed->node == m_cluster.host(goal->target).name();
}

void ExerciseJudge::handleAction(const sim::Fault& fault) {
    if (m_cluster.now() < m_start) {
        return;
    }
    const std::string text = sim::formatFault(fault, sim::defaultHostName);
    for (const Exercise::Offer& offer : m_exercise.offers) {
        if (!m_mistake && offer.rejectAfter &&
            sim::formatFault(offer.fault, sim::defaultHostName) == text) {
            m_mistake = &offer;
            m_rejectAt = m_cluster.now() + *offer.rejectAfter;
        }
    }
    m_hasAction = true;
}

bool ExerciseJudge::isTrue(const sim::ScriptAssertion& assertion) const {
    return !sim::checkAssertion(m_cluster, m_history, assertion);
}

void ExerciseJudge::update() {
    if (m_result || !m_hasAction) {
        return;
    }
    if (m_mistake) {
        if (m_cluster.now() >= m_rejectAt) {
            m_result = ExerciseResult{/*isSolved=*/false, m_mistake->explanation, m_cluster.now()};
        }
        return;
    }
    for (const Exercise::Failure& failure : m_exercise.failures) {
        if (isTrue(failure.condition)) {
            m_result = ExerciseResult{/*isSolved=*/false, failure.explanation, m_cluster.now()};
            return;
        }
    }
    if (m_exercise.failedProbe && m_probeFailedAt != m_cluster.now()) {
        return;
    }
    if (std::ranges::all_of(m_exercise.goals, [this](const auto& goal) { return isTrue(goal); })) {
        m_result = ExerciseResult{/*isSolved=*/true, m_exercise.explanation, m_cluster.now()};
    }
}

}  // namespace swimscope::lab
