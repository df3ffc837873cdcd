#include "engine/monitor/diagnosis/findings/node_conditions.h"

#include <algorithm>
#include <set>

#include "engine/common/base/allow_list.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/findings/enumerator_names.h"
#include "engine/monitor/diagnosis/rules/lifecycle/gone_nodes.h"
#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

NodeCondition classifyNode(const MemberStatus& status, const Facts& facts) {
    using enum Fact;
    if (status.isVisitor() || facts.has(HasSuccessor) || isGoneNode(status, facts)) {
        return NodeCondition::Gone;
    }
    if (status.verdict() == Verdict::Left) {
        // Autopilot forces a crashed server to leave, which does not end the server's outage.
        return facts.has(RemovedServer) ? NodeCondition::Down : NodeCondition::Gone;
    }
    // Without any member list, no peer is left to confirm a failure.
    if (facts.hasAny({VerdictDead, FailureConfirmed, ProcessSilent}) ||
        (facts.has(FetchFailed) && !facts.hasAny({PeersReadable, Answers}))) {
        return NodeCondition::Down;
    }
    if (status.verdict() != Verdict::Alive || status.history()->currentAbsence ||
        facts.has(FetchFailed)) {
        return NodeCondition::Silent;
    }
    return status.agreeingObserverCount() < status.observerCount() ? NodeCondition::Disputed
                                                                   : NodeCondition::Settled;
}

std::string joinFactNames(const Facts& facts) {
    static const std::vector<std::string_view> kNames = listEnumerators<Fact>();
    std::string text;
    for (std::size_t i = 0; i < kNames.size(); ++i) {
        if (facts.has(static_cast<Fact>(i))) {
            base::appendItem(text, ", ", kNames[i]);
        }
    }
    return text;
}

}  // namespace

NodeCondition NodeConditions::of(std::string_view node) const {
    const MemberStatus* status = findStatus(m_snapshot, node);
    return status ? classifyNode(*status, m_evidence.factsOf(m_snapshot, node))
                  : NodeCondition::Gone;
}

std::size_t NodeConditions::nodeCount() const {
    const auto gone = std::ranges::count_if(m_evidence.nodes, [](const auto& entry) {
        return classifyNode(entry.second.status, entry.second.facts) == NodeCondition::Gone;
    });
    return m_snapshot.memberCount() - static_cast<std::size_t>(gone);
}

std::size_t NodeConditions::downCount() const {
    // The registry decides the impact, because dead pods stay listed beside their successors.
    if (m_observed.store.appStates.instances() && m_snapshot.responderCount() > 0) {
        return 0;
    }
    std::size_t count = 0;
    for (const auto& [member, node] : m_evidence.nodes) {
        // An isolated node lists all of its peers as dead, so its view alone shows no outage.
        const bool hasOneSource = m_snapshot.responderCount() == 1 &&
                                  !node.status.lastResponseTime() &&
                                  !node.facts.hasAny({Fact::ProcessExited, Fact::ProcessSilent});
        if (!hasOneSource && classifyNode(node.status, node.facts) == NodeCondition::Down) {
            ++count;
        }
    }
    return count;
}

bool NodeConditions::isAcknowledged(const Finding& finding) const {
    return !finding.nodes.empty() &&
           std::ranges::all_of(finding.nodes, [this](const std::string& name) {
               const MemberStatus* member = findStatus(m_snapshot, name);
               return member && member->isAcknowledged();
           });
}

bool NodeConditions::wasSeenToFail(std::string_view node, base::Instant since) const {
    if (of(node) < NodeCondition::Silent) {
        return false;
    }
    const MemberStatus& status = *findStatus(m_snapshot, node);
    return status.lastResponseTime().value_or(base::Instant::max()) <= since ||
           (!status.isStartTimeEstimated() && status.verdictSince() <= since);
}

bool NodeConditions::isUnobservable(std::string_view node, base::Instant since) const {
    if (of(node) < NodeCondition::Silent) {
        return false;
    }
    const MemberStatus& status = *findStatus(m_snapshot, node);
    return status.verdict() != Verdict::Alive || status.lastResponseTime() > since;
}

bool NodeConditions::isHung(std::string_view node) const {
    return m_evidence.factsOf(m_snapshot, node).has(Fact::ProcessSilent);
}

std::vector<std::string> NodeConditions::trace(const std::string& node) const {
    const Facts facts = m_evidence.factsOf(m_snapshot, node);
    std::vector<std::string> lines{"Facts about " + node + ": " + joinFactNames(facts)};
    for (const Rule& rule : builtinRules()) {
        const Facts exclusions = facts & (rule.candidate.excludedBy | rule.node.excludedBy);
        if (facts.hasAny(rule.candidate.requiresAny) && !exclusions.isEmpty() &&
            !rule.node.matches(facts)) {
            lines.push_back(std::string(rule.code) + " is excluded by " +
                            joinFactNames(exclusions));
        }
    }
    return lines;
}

}  // namespace swimscope::diagnosis
