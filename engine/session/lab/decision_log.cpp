#include "engine/session/lab/decision_log.h"

#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

void LabDecisionLog::add(sim::Decision decision) {
    if (sim::isDecision(decision.event)) {
        decision.number = ++m_lastNumber;
        DecisionBuffer& store = sim::isRoutine(decision.event) ? m_routine : m_rare;
        store.add(std::move(decision));
    }
}

void LabDecisionLog::assign(std::vector<sim::Decision> decisions) {
    clear();
    for (sim::Decision& decision : decisions) {
        add(std::move(decision));
    }
}

void LabDecisionLog::DecisionBuffer::add(sim::Decision decision) {
    if (!decision.indirectProbes) {
        decision.indirectProbes =
            sim::indirectProbeCount(unexplained.empty() ? nullptr : &unexplained.back(), decision);
    }
    unexplained.push_back(std::move(decision));
    if (unexplained.size() > kMaxFrameDecisions) {
        unexplained.pop_front();
    }
}

void LabDecisionLog::clear() {
    m_routine = {};
    m_rare = {};
    m_decisions = std::make_shared<const std::vector<sim::LabDecision>>();
}

bool LabDecisionLog::DecisionBuffer::explainPending(const ContextLookup& findContext) {
    bool changed = false;
    for (const sim::Decision& decision : unexplained) {
        const NodeContext context = findContext(decision.observer);
        auto explanation = sim::explain(
            decision.event, {context.name, *context.options, decision.memberCount, decision.at,
                             context.nameAt, decision.indirectProbes, context.nodeName});
        if (explanation) {
            explained.emplace_back(decision.number,
                                   sim::LabDecision{decision.at, decision.observer,
                                                    *std::move(explanation), decision.subjects});
            changed = true;
        }
    }
    unexplained.clear();
    while (explained.size() > kMaxFrameDecisions) {
        explained.pop_front();
    }
    return changed;
}

std::shared_ptr<const std::vector<sim::LabDecision>> LabDecisionLog::explainPending(
    const ContextLookup& findContext) {
    const bool routine = m_routine.explainPending(findContext);
    const bool rare = m_rare.explainPending(findContext);
    if (!routine && !rare) {
        return m_decisions;
    }
    auto steps = std::make_shared<std::vector<sim::LabDecision>>();
    steps->reserve(m_routine.explained.size() + m_rare.explained.size());
    auto routineStep = m_routine.explained.begin();
    for (const auto& [number, step] : m_rare.explained) {
        for (; routineStep != m_routine.explained.end() && routineStep->first < number;
             ++routineStep) {
            steps->push_back(routineStep->second);
        }
        steps->push_back(step);
    }
    for (; routineStep != m_routine.explained.end(); ++routineStep) {
        steps->push_back(routineStep->second);
    }
    m_decisions = std::move(steps);
    return m_decisions;
}

}  // namespace swimscope::session
