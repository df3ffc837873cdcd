#include "engine/diagnosis/findings/node_conditions.h"

#include <algorithm>
#include <set>

#include "engine/base/allow_list.h"
#include "engine/diagnosis/findings/enumerator_names.h"
#include "engine/diagnosis/rules/network/group_text.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true for a server that is still missing and was not seen to leave gracefully.
bool isFailedServer(const Evidence& evidence, std::string_view name) {
    for (const Pool& pool : evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            if (std::ranges::count(set.lost, name) > 0 && std::ranges::count(set.left, name) == 0) {
                return true;
            }
        }
    }
    return false;
}

NodeCondition classifyNode(const Evidence& evidence, const MemberStatus& status,
                           const Facts& facts) {
    using enum Fact;
    if (status.isSwimscopeNode() || facts.has(HasSuccessor)) {
        return NodeCondition::Gone;
    }
    if (status.verdict() == Verdict::Left) {
        // Autopilot forces a crashed server to leave, which does not end the server's outage.
        return isFailedServer(evidence, status.name()) ? NodeCondition::Down : NodeCondition::Gone;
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

/// Returns the IPv4 /24 network that contains all of `nodes` and no other live node, or "".
std::string findExclusiveSubnet(const ClusterSnapshot& snapshot,
                                const std::vector<std::string>& nodes) {
    const MemberStatus* first = findStatus(snapshot, nodes.front());
    if (!first || !first->address().ip.isV4()) {
        return {};
    }
    const base::Cidr subnet{first->address().ip, 24};
    const std::set<std::string_view> group(nodes.begin(), nodes.end());
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        const bool isInside = subnet.contains(status.address().ip);
        if (group.contains(status.name()) ? !isInside : isInside && isLivePeer(status)) {
            return {};
        }
    }
    const std::string address = first->address().ip.toString();
    return address.substr(0, address.rfind('.')) + ".0/24";
}

std::string joinFactNames(const Facts& facts) {
    static const std::vector<std::string_view> kNames = listEnumerators<Fact>();
    std::string text;
    for (std::size_t i = 0; i < kNames.size(); ++i) {
        if (facts.has(static_cast<Fact>(i))) {
            text.append(text.empty() ? "" : ", ").append(kNames[i]);
        }
    }
    return text;
}

}  // namespace

NodeCondition NodeConditions::of(std::string_view node) const {
    const MemberStatus* status = findStatus(m_snapshot, node);
    return status ? classifyNode(m_evidence, *status, m_evidence.factsOf(m_snapshot, node))
                  : NodeCondition::Gone;
}

std::size_t NodeConditions::nodeCount() const {
    const auto gone = std::ranges::count_if(m_evidence.nodes, [this](const auto& entry) {
        return classifyNode(m_evidence, entry.second.status, entry.second.facts) ==
               NodeCondition::Gone;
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
        if (!hasOneSource &&
            classifyNode(m_evidence, node.status, node.facts) == NodeCondition::Down) {
            ++count;
        }
    }
    return count;
}

bool NodeConditions::isAcknowledged(const Finding& finding) const {
    for (std::size_t i = 0; i < finding.nodes.size(); ++i) {
        const MemberStatus* member = findStatus(m_snapshot, finding.nodes[i]);
        const bool isDead = member && member->verdict() == Verdict::Dead;
        if ((i < finding.culpritCount || isDead) && !(member && member->isAcknowledged())) {
            return false;
        }
    }
    return finding.culpritCount > 0;
}

std::string NodeConditions::findCommonTrait(const std::vector<std::string>& nodes) const {
    if (nodes.size() >= nodeCount()) {
        return {};
    }
    const std::string tag = findExclusiveTag(m_observed, nodes);
    return tag.empty() ? findExclusiveSubnet(m_snapshot, nodes) : tag;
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
