#include "engine/session/lab/decision_log.h"

#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

void LabDecisionLog::add(sim::Decision decision) {
    if (sim::isDecision(decision.event)) {
        decision.number = ++m_lastNumber;
        Store& store = sim::isRoutine(decision.event) ? m_routine : m_rare;
        store.add(std::move(decision));
    }
}

void LabDecisionLog::assign(std::vector<sim::Decision> decisions) {
    clear();
    for (sim::Decision& decision : decisions) {
        add(std::move(decision));
    }
}

void LabDecisionLog::Store::add(sim::Decision decision) {
    if (!decision.helpers) {
        decision.helpers =
            sim::indirectProbeCount(unexplained.empty() ? nullptr : &unexplained.back(), decision);
    }
    unexplained.push_back(std::move(decision));
    if (unexplained.size() > kMaxFrameSteps) {
        unexplained.pop_front();
    }
}

void LabDecisionLog::clear() {
    m_routine = {};
    m_rare = {};
    m_steps = std::make_shared<const std::vector<sim::LabDecision>>();
}

bool LabDecisionLog::Store::explain(const ContextLookup& findContext) {
    bool changed = false;
    for (const sim::Decision& decision : unexplained) {
        const NodeContext context = findContext(decision.observer);
        auto explanation = sim::explain(
            decision.event, {context.name, *context.options, decision.memberCount, decision.at,
                             context.nameAt, decision.helpers, context.nodeName});
        if (explanation) {
            steps.emplace_back(decision.number,
                               sim::LabDecision{decision.at, decision.observer,
                                                *std::move(explanation), decision.subjects});
            changed = true;
        }
    }
    unexplained.clear();
    while (steps.size() > kMaxFrameSteps) {
        steps.pop_front();
    }
    return changed;
}

std::shared_ptr<const std::vector<sim::LabDecision>> LabDecisionLog::explain(
    const ContextLookup& findContext) {
    const bool routine = m_routine.explain(findContext);
    const bool rare = m_rare.explain(findContext);
    if (!routine && !rare) {
        return m_steps;
    }
    auto steps = std::make_shared<std::vector<sim::LabDecision>>();
    steps->reserve(m_routine.steps.size() + m_rare.steps.size());
    auto routineStep = m_routine.steps.begin();
    for (const auto& [number, step] : m_rare.steps) {
        for (; routineStep != m_routine.steps.end() && routineStep->first < number; ++routineStep) {
            steps->push_back(routineStep->second);
        }
        steps->push_back(step);
    }
    for (; routineStep != m_routine.steps.end(); ++routineStep) {
        steps->push_back(routineStep->second);
    }
    m_steps = std::move(steps);
    return m_steps;
}

}  // namespace swimscope::session
