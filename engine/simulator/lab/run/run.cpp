#include "engine/simulator/lab/run/run.h"

#include <algorithm>
#include <utility>

#include "engine/simulator/lab/limits.h"
#include "engine/simulator/sim/script/fault_text.h"

namespace swimscope::lab {

namespace {

sim::ClusterOptions withProtocol(sim::ClusterOptions options, sim::Protocol protocol) {
    options.protocol = protocol;
    return options;
}

}  // namespace

std::size_t countNodes(const sim::Script& script) {
    const auto added = std::ranges::count_if(script.entries, [](const sim::ScriptEntry& entry) {
        const auto* fault = std::get_if<sim::Fault>(&entry.content);
        return fault && std::holds_alternative<sim::AddHost>(*fault);
    });
    return script.cluster.nodes + static_cast<std::size_t>(added);
}

bool solvesExercise(const Lesson& lesson, const std::vector<Action>& actions) {
    if (actions.empty()) {
        return false;
    }
    const base::Instant end =
        std::min(actions.back().at + std::chrono::minutes(2), base::Instant(kMaxRunTime));
    Run run(lesson, lesson.script.cluster.protocol, actions);
    while (!run.exerciseResult() && run.nextInstant() <= end) {
        run.advance(run.nextInstant());
    }
    const std::optional<ExerciseResult> result = run.exerciseResult();
    return result && result->isSolved;
}

Run::Run(const Lesson& lesson, sim::Protocol protocol, std::vector<Action> actions)
    : m_lesson(lesson),
      m_actions(std::move(actions)),
      m_cluster(withProtocol(lesson.script.cluster, protocol)),
      m_player(m_cluster, lesson.script),
      m_recorder(m_cluster),
      m_narrator(m_cluster, m_recorder) {
    if (lesson.exercise) {
        m_judge.emplace(m_cluster, *lesson.exercise, base::Instant(lesson.script.duration));
    }
}

base::Instant Run::nextInstant() const {
    base::Instant next = m_cluster.nextEventTime().value_or(base::Instant::max());
    if (m_appliedCount < m_actions.size()) {
        next = std::min(next, m_actions[m_appliedCount].at);
    }
    if (!m_hasScriptEnded) {
        next = std::min(next, base::Instant(m_lesson.script.duration));
    }
    return std::min(next, m_narrator.nextInstant());
}

bool Run::advance(base::Instant until, std::uint64_t budget) {
    until = std::max(until, now());
    const std::uint64_t firstStep = m_cluster.stepCount();
    while (nextInstant() <= until) {
        if (m_cluster.stepCount() - firstStep >= budget) {
            return false;
        }
        finishInstant(nextInstant());
        while (m_appliedCount < m_actions.size() && m_actions[m_appliedCount].at <= now()) {
            const sim::Fault& fault = m_actions[m_appliedCount++].fault;
            if (const base::Status status = applyFault(fault); !status) {
                m_problems.push_back(base::phrase("\"{0}\": {1}",
                                                  sim::formatFault(fault, sim::defaultHostName),
                                                  status.error().phrase()));
            }
        }
    }
    finishInstant(until);
    return true;
}

void Run::finishInstant(base::Instant instant) {
    m_cluster.runUntil(instant);
    m_recorder.update();
    m_narrator.update();
    if (!m_hasScriptEnded && instant >= base::Instant(m_lesson.script.duration)) {
        m_hasScriptEnded = true;
        m_player.finish();
    }
    if (m_judge) {
        m_judge->update();
    }
}

base::Status Run::applyFault(const sim::Fault& fault) {
    if (std::holds_alternative<sim::AddHost>(fault) && m_cluster.size() >= kMaxNodes) {
        return base::Error{base::phrase("the lab supports at most {0} nodes", kMaxNodes)};
    }
    const HostId subject = m_narrator.findSubject(fault);
    if (auto status = m_cluster.apply(fault); !status) {
        return status;
    }
    m_narrator.follow(fault, subject);
    if (m_judge) {
        m_judge->handleAction(fault);
    }
    finishInstant(now());
    return {};
}

base::Status Run::apply(const sim::Fault& fault) {
    if (m_appliedCount >= kMaxActions) {
        return base::Error{base::phrase("a run supports at most {0} actions", kMaxActions)};
    }
    advance(now());
    if (auto status = applyFault(fault); !status) {
        return status;
    }
    m_actions.resize(m_appliedCount++);
    m_actions.push_back({now(), fault});
    return {};
}

std::vector<base::Phrase> Run::problems() const {
    std::vector<base::Phrase> problems = m_player.failures();
    problems.insert(problems.end(), m_problems.begin(), m_problems.end());
    return problems;
}

std::optional<ExerciseResult> Run::exerciseResult() const {
    return m_judge ? m_judge->result() : std::nullopt;
}

}  // namespace swimscope::lab
