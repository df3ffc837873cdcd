#include "engine/diagnosis/findings/match_summary.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::string_view kClusterWideSubject = "whole cluster";
/// More nodes than one faulty node can keep suspected at one probe per second.
constexpr std::size_t kMassSuspicionCount = 60;

/// Sets the title and advice of several nodes with the same condition as that of `lead`.
void describeNodeGroup(const Finding& lead, const std::vector<std::string>& nodes,
                       const NodeConditions& conditions, FindingBuilder& summary) {
    const std::string trait = conditions.findCommonTrait(nodes);
    const Phrase names = trait.empty() ? formatList(nodes, 3)
                                       : phrase("{0} (all of {1})", formatList(nodes, 2), trait);
    if (const auto& title = findRule(lead.cause).groupTitle) {
        summary.text(phrase(*title, nodes.size(), names));
    } else {
        summary.text(plural(nodes.size() - 1, "{0} (and {1} more node)", "{0} (and {1} more nodes)",
                            lead.text, nodes.size() - 1));
    }
    summary.advice(phrase("Check what {0} have in common, and start with {1}. {2}", names,
                          nodes.front(), lead.advice));
}

/// Returns true if overload or an unreliable network can produce the match.
bool isSignOfInstability(const Match& match, const NodeConditions& conditions) {
    using enum CauseCode::Builtin;
    constexpr CauseCode kCauses[] = {Stalls,   SlowNode,     PacketLoss,  Hung,
                                     Isolated, LinkOneWay,   LinkBroken,  FalseSuspicions,
                                     Flapping, Unresponsive, Unreachable, Suspected};
    return std::ranges::count(kCauses, match.finding.cause) > 0 &&
           !match.symptoms.hasAny({Fact::Reaped, Fact::PortClosed}) &&
           !match.finding.nodes.empty() &&
           conditions.of(match.finding.nodes.front()) != NodeCondition::Gone;
}

}  // namespace

const Match* findLeadingMatch(const std::vector<const Match*>& matches) {
    const auto rank = [](const Match* match) {
        const Finding& finding = match->finding;
        // A count of nodes and a failed poll are the least informative matches.
        return std::tuple(match->isTentative, finding.cause == CauseCode::TooFewNodes,
                          isSymptom(finding.cause) && !isClusterWide(finding),
                          -static_cast<int>(finding.severity),
                          finding.cause == CauseCode::Unreachable, finding.cause,
                          std::string_view(finding.subject));
    };
    const auto best = std::ranges::min_element(matches, {}, rank);
    return best == matches.end() || (*best)->isTentative ? nullptr : *best;
}

Match summarizeMatches(const Match& lead, const std::vector<const Match*>& matches,
                       const NodeConditions& conditions) {
    Finding frame = lead.finding;
    frame.nodes.resize(frame.culpritCount);
    frame.evidence.clear();
    std::vector<std::string> group = frame.nodes;
    std::vector<const Match*> others;
    Facts symptoms = lead.symptoms;
    for (const Match* match : matches) {
        const CauseCode cause = match->finding.cause;
        if (match == &lead || match->isTentative) {
            continue;
        }
        others.push_back(match);
        if (cause == frame.cause && isAboutOneNode(lead) && isAboutOneNode(*match) &&
            match->finding.subject != frame.subject) {
            group.push_back(match->finding.subject);
            symptoms = symptoms | match->symptoms;
        } else if (cause != frame.cause && std::ranges::count(frame.relatedCauses, cause) == 0) {
            frame.relatedCauses.push_back(cause);
        }
    }
    std::ranges::sort(frame.relatedCauses);
    FindingBuilder summary(std::move(frame));
    if (group.size() > lead.finding.culpritCount) {
        std::sort(group.begin() + 1, group.end());
        describeNodeGroup(lead.finding, group, conditions, summary);
    }
    for (const std::string& node : group) {
        summary.culprit(node);
    }
    // A consequence, such as a lost server, must not be cut off by the limit on evidence lines.
    for (const Match* other : others) {
        if (other->finding.cause != lead.finding.cause && !isSymptom(other->finding.cause)) {
            summary.evidence(other->finding.text);
        }
    }
    summary.nodes(lead.finding.nodes).evidence(lead.finding.evidence);
    for (const Match* other : others) {
        if (other->finding.cause == lead.finding.cause || isSymptom(other->finding.cause)) {
            summary.evidence(other->finding.text);
        }
        for (const std::string& node : culpritsOf(other->finding)) {
            summary.node(node);
        }
    }
    for (const Match* other : others) {
        if (other->finding.cause != lead.finding.cause) {
            summary.evidence(other->finding.evidence);
        }
    }
    return {summary.build().finding, symptoms};
}

bool isTroubleWidespread(const std::vector<Match>& matches, const NodeConditions& conditions) {
    std::set<std::string_view> nodes;
    std::set<std::string_view> measuredNodes;
    std::set<CauseCode> causes;
    for (const Match& match : matches) {
        if (match.isTentative || !isSignOfInstability(match, conditions)) {
            continue;
        }
        const auto culprits = culpritsOf(match.finding);
        causes.insert(match.finding.cause);
        nodes.insert(culprits.begin(), culprits.end());
        // One faulty node can make all of its peers suspect, but it cannot delay their acks.
        if (match.symptoms.has(Fact::LateAcks) || match.finding.cause == CauseCode::Hung) {
            measuredNodes.insert(culprits.begin(), culprits.end());
        }
    }
    // The ping budget covers only a few nodes of a large cluster, so one sample must suffice.
    if (!measuredNodes.empty() && nodes.size() >= kMassSuspicionCount) {
        return true;
    }
    // Stalls are detected by chance, so they would not form one group by their start times.
    return (causes.size() > 1 || causes.contains(CauseCode::Stalls)) &&
           measuredNodes.size() > kMaxSeparateSymptoms &&
           nodes.size() >= std::min(conditions.nodeCount() / 3, kWidespreadNodeCount);
}

void combineWidespreadMatches(std::vector<Match>& matches, const NodeConditions& conditions) {
    const auto signs = std::stable_partition(matches.begin(), matches.end(), [&](const Match& m) {
        return !isSignOfInstability(m, conditions);
    });
    if (signs == matches.end()) {
        return;
    }
    FindingBuilder summary(CauseCode::Unresponsive, Severity::Warning, kClusterWideSubject);
    std::map<std::string, int> scores;
    std::map<CauseCode, std::size_t> confirmed;
    for (const Match& match : std::span(signs, matches.end())) {
        const bool isCause = !isSymptom(match.finding.cause);
        for (const std::string& node : culpritsOf(match.finding)) {
            scores[node] += match.symptoms.count() + (isCause ? 2 : 0);
        }
        if (isCause) {
            confirmed[match.finding.cause] += match.finding.culpritCount;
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
    return finding.cause == CauseCode::Unresponsive && finding.subject == kClusterWideSubject;
}

}  // namespace swimscope::diagnosis
