#include "engine/diagnosis/findings/match_summary.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "engine/diagnosis/findings/tracked_finding.h"
#include "engine/diagnosis/node_traits.h"
#include "engine/diagnosis/rules/registry.h"
#include "engine/diagnosis/rules/transitions.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::string_view kClusterWideSubject = "whole cluster";
/// More nodes than one faulty node can keep suspected at one probe per second.
constexpr std::size_t kMassSuspicionCount = 60;

/// The nodes that have the condition of the leading match.
struct NodeGroup {
    /// The culprits of the leading match come first.
    std::vector<std::string> names;
    /// The titles of the matches that confirm the condition.
    std::vector<Phrase> titles;
    std::vector<std::string> unverified;
    Facts symptoms;
};

/// Returns the nodes that failed together with that of `lead` and were then forced to leave. Only
/// an impact still reports such a node.
std::set<std::string> listRemovedNodes(const Match& lead, const std::vector<const Match*>& others,
                                       const NodeConditions& conditions) {
    std::set<std::string> nodes;
    for (const Match* other : others) {
        for (const std::string& node : other->finding.nodes) {
            const bool isRemoved =
                conditions.hasFailedNear(node, lead.finding.since) &&
                findStatus(conditions.observations().snapshot, node)->verdict() == Verdict::Left;
            if (isRemoved && node != lead.finding.subject) {
                nodes.insert(node);
            }
        }
    }
    return nodes;
}

NodeGroup collectNodeGroup(const Match& lead, const std::vector<const Match*>& others,
                           const NodeConditions& conditions) {
    NodeGroup group{lead.finding.nodes, {lead.finding.text}, {}, lead.symptoms};
    if (!isAboutOneNode(lead)) {
        return group;
    }
    std::set<std::string> peers;
    for (const Match* other : others) {
        const Finding& finding = other->finding;
        const bool isSameCauseOnPeer = finding.cause == lead.finding.cause &&
                                       isAboutOneNode(*other) &&
                                       finding.subject != lead.finding.subject;
        if (isSameCauseOnPeer && !peers.contains(finding.subject)) {
            peers.insert(finding.subject);
            group.titles.push_back(finding.text);
            group.symptoms = group.symptoms | other->symptoms;
        }
    }
    for (const Match* other : others) {
        if (!awaitsVerification(other->finding, lead.finding.cause, conditions)) {
            continue;
        }
        for (const std::string& node : other->finding.nodes) {
            if (conditions.of(node) == NodeCondition::Down && node != lead.finding.subject &&
                peers.insert(node).second) {
                group.unverified.push_back(node);
            }
        }
    }
    peers.merge(listRemovedNodes(lead, others, conditions));
    group.names.insert(group.names.end(), peers.begin(), peers.end());
    return group;
}

/// Sets the title and advice of several nodes with the same condition as that of `lead`.
void describeNodeGroup(const Finding& lead, const NodeGroup& group,
                       const NodeConditions& conditions, Finding& summary) {
    const std::vector<std::string>& nodes = group.names;
    const std::vector<NodeTrait> trait = TraitIndex(conditions.observations()).list(nodes);
    if (const auto& title = findRule(lead.cause).groupTitle) {
        summary.text = phrase(*title, nodes.size(), formatNodeGroup(nodes, trait));
    } else {
        summary.text = plural(nodes.size() - 1, "{0} (and {1} more node)",
                              "{0} (and {1} more nodes)", lead.text, nodes.size() - 1);
    }
    summary.advice = phrase("Check what {0} have in common, and start with {1}.",
                            formatList(nodes, 3), nodes.front());
    // The advice for a confirmed cause could harm a node that is not verified.
    if (group.unverified.empty()) {
        summary.advice = phrase("{0} {1}", summary.advice, lead.advice);
    } else {
        summary.advisesRemoval = false;
    }
}

/// Returns the lines that name the nodes of a group and state how their condition is known.
std::vector<Phrase> listGroupEvidence(const NodeGroup& group) {
    if (group.names.size() == 2 && group.unverified.empty()) {
        return group.titles;
    }
    std::vector<Phrase> lines{phrase("Affected nodes: {0}", formatList(group.names, 12)),
                              phrase("For example: {0}", group.titles.front())};
    if (!group.unverified.empty()) {
        lines.push_back(
            phrase("{0} of {1} nodes are marked dead by their peers, but not verified yet",
                   group.unverified.size(), group.names.size()));
    }
    return lines;
}

/// Returns the titles of the symptoms in `others`, followed by the evidence of the other causes.
std::vector<Phrase> listSecondaryEvidence(const Match& lead,
                                          const std::vector<const Match*>& others) {
    std::vector<Phrase> lines;
    for (const Match* other : others) {
        if (other->finding.cause == lead.finding.cause || isSymptom(other->finding.cause)) {
            lines.push_back(other->finding.text);
        }
    }
    for (const Match* other : others) {
        if (other->finding.cause != lead.finding.cause) {
            lines.insert(lines.end(), other->finding.evidence.begin(),
                         other->finding.evidence.end());
        }
    }
    return lines;
}

/// Returns true if `finding` is a warning about the impact of only some of the failed nodes.
bool isImpactOfLargerFailure(const Finding& finding, const std::vector<const Match*>& matches) {
    const auto isLarger = [&finding](const Match* other) {
        return !findRule(other->finding.cause).isVague &&
               other->finding.nodes.size() > finding.nodes.size();
    };
    return findRule(finding.cause).kind == RuleKind::Impact &&
           finding.severity != Severity::Critical && std::ranges::any_of(matches, isLarger);
}

/// Returns true if overload or an unreliable network can produce the match.
bool isSignOfInstability(const Match& match, const NodeConditions& conditions) {
    if (findRule(match.finding.cause).overloadSign == OverloadSign::No || match.involved.empty()) {
        return false;
    }
    const bool isNodeGone = match.symptoms.hasAny({Fact::Reaped, Fact::PortClosed}) ||
                            conditions.of(match.involved.front()) == NodeCondition::Gone;
    return !isNodeGone;
}

}  // namespace

bool awaitsVerification(const Finding& symptom, CauseCode cause, const NodeConditions& conditions) {
    return !symptom.candidates.empty() && symptom.candidates.front().cause == cause &&
           std::ranges::all_of(symptom.nodes, [&](const std::string& node) {
               return conditions.isUnverified(node);
           });
}

const Match* findLeadingMatch(const std::vector<const Match*>& matches) {
    const auto rank = [&matches](const Match* match) {
        const Finding& finding = match->finding;
        const bool isVague =
            findRule(finding.cause).isVague || isImpactOfLargerFailure(finding, matches);
        return std::tuple(match->isTentative, isVague && !isSymptom(finding.cause),
                          isUnexplained(finding), -static_cast<int>(finding.severity), isVague,
                          finding.cause, std::string_view(finding.subject));
    };
    const auto best = std::ranges::min_element(matches, {}, rank);
    return best == matches.end() || (*best)->isTentative ? nullptr : *best;
}

Match summarizeMatches(const Match& lead, const std::vector<const Match*>& matches,
                       const NodeConditions& conditions) {
    std::vector<const Match*> others = matches;
    std::erase_if(others,
                  [&lead](const Match* match) { return match == &lead || match->isTentative; });
    const NodeGroup group = collectNodeGroup(lead, others, conditions);
    const bool isGroup = group.names.size() > lead.finding.nodes.size();

    Match frame = lead;
    frame.symptoms = group.symptoms;
    frame.finding.evidence.clear();
    std::set<CauseCode> related;
    for (const Match* other : others) {
        related.insert(other->finding.cause);
        const bool sharesCulprit =
            std::ranges::find_first_of(group.names, other->finding.nodes) != group.names.end();
        if (frame.lastEventAt && (sharesCulprit || other->finding.cause == lead.finding.cause)) {
            frame.lastEventAt = std::max(frame.lastEventAt, other->lastEventAt);
        }
    }
    related.erase(lead.finding.cause);
    frame.finding.relatedCauses.assign(related.begin(), related.end());
    if (isGroup) {
        describeNodeGroup(lead.finding, group, conditions, frame.finding);
    }

    FindingBuilder summary(std::move(frame));
    summary.culprits(group.names);
    // A consequence, such as a lost server, must not be cut off by the limit on evidence lines.
    for (const Match* other : others) {
        summary.affected(other->finding.nodes);
        if (other->finding.cause != lead.finding.cause && !isSymptom(other->finding.cause)) {
            summary.evidence(other->finding.text);
            if (isGroup && findRule(other->finding.cause).kind == RuleKind::Impact &&
                !other->finding.evidence.empty()) {
                summary.evidence(other->finding.evidence.front());
            }
        }
    }
    if (isGroup) {
        summary.evidence(listGroupEvidence(group)).evidence(lead.finding.evidence);
    } else {
        summary.evidence(lead.finding.evidence).evidence(listSecondaryEvidence(lead, others));
    }
    return summary.build();
}

bool isTroubleWidespread(const std::vector<Match>& matches, const NodeConditions& conditions) {
    std::set<std::string_view> nodes;
    std::set<std::string_view> measuredNodes;
    std::set<CauseCode> causes;
    const auto isHung = [&conditions](const std::string& node) { return conditions.isHung(node); };
    for (const Match& match : matches) {
        if (match.isTentative || !isSignOfInstability(match, conditions)) {
            continue;
        }
        const std::vector<std::string>& culprits = match.finding.nodes;
        causes.insert(match.finding.cause);
        nodes.insert(culprits.begin(), culprits.end());
        // One faulty node can make all of its peers suspect, but it cannot delay their acks.
        if (match.symptoms.has(Fact::LateAcks) || std::ranges::any_of(culprits, isHung)) {
            measuredNodes.insert(culprits.begin(), culprits.end());
        }
    }
    // The ping budget covers only a few nodes of a large cluster, so one sample must suffice.
    if (!measuredNodes.empty() && nodes.size() >= kMassSuspicionCount) {
        return true;
    }
    const auto sufficesByItself = [](CauseCode cause) {
        return findRule(cause).overloadSign == OverloadSign::ByItself;
    };
    const bool suggestsOverload =
        causes.size() > 1 || std::ranges::any_of(causes, sufficesByItself);
    return suggestsOverload && measuredNodes.size() > kMaxSeparateSymptoms &&
           nodes.size() >= std::min(conditions.nodeCount() / 3, kWidespreadNodeCount);
}

void combineWidespreadMatches(std::vector<Match>& matches, const NodeConditions& conditions) {
    const auto signs = std::stable_partition(matches.begin(), matches.end(), [&](const Match& m) {
        return !isSignOfInstability(m, conditions);
    });
    if (signs == matches.end()) {
        return;
    }
    FindingBuilder summary(kWidespreadCause, Severity::Warning, kClusterWideSubject);
    std::map<std::string, int> scores;
    std::map<CauseCode, std::size_t> confirmed;
    for (const Match& match : std::span(signs, matches.end())) {
        const bool isCause = !isSymptom(match.finding.cause);
        for (const std::string& node : match.finding.nodes) {
            scores[node] += match.symptoms.count() + (isCause ? 2 : 0);
        }
        if (isCause) {
            confirmed[match.finding.cause] += match.finding.nodes.size();
        }
        summary.setStartTimeIfEarlier(match.finding.since);
    }
    std::vector<std::string> nodes;
    std::map<NodeCondition, std::size_t> counts;
    for (const auto& [node, score] : scores) {
        summary.culprit(nodes.emplace_back(node));
        ++counts[conditions.of(node)];
    }
    std::ranges::stable_sort(nodes, std::greater(), [&](const auto& node) { return scores[node]; });
    summary.text(phrase("Cluster unstable: many nodes respond late or are suspected"))
        .evidence(phrase("{0} of {1} nodes are affected: {2} down, {3} not responding, {4} "
                         "suspected while responding",
                         nodes.size(), conditions.nodeCount(), counts[NodeCondition::Down],
                         counts[NodeCondition::Silent], counts[NodeCondition::Disputed]))
        .evidence(phrase("Worst nodes: {0}", formatList(nodes, 5)))
        .advice(phrase("Check the CPU load, memory and network that the nodes share. No single "
                       "node is at fault."));
    for (const auto& [cause, count] : confirmed) {
        summary.evidence(phrase("Confirmed for {0}: {1}", formatObserverCount(count),
                                findRule(cause).candidate.name));
    }
    Match combined = summary.build();
    combined.isTentative =
        std::all_of(signs, matches.end(), [](const Match& match) { return match.isTentative; });
    matches.erase(signs, matches.end());
    matches.push_back(std::move(combined));
}

bool isClusterWide(const Finding& finding) {
    return finding.cause == kWidespreadCause && finding.subject == kClusterWideSubject;
}

}  // namespace swimscope::diagnosis
