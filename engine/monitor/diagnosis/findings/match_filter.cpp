#include "engine/monitor/diagnosis/findings/match_filter.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>

#include "engine/monitor/diagnosis/evidence/node_traits.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/unreachable_node.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::string_view kClusterWideSubject = "whole cluster";
/// More nodes than one faulty node can keep suspected at one probe per second.
constexpr std::size_t kMassSuspicionCount = 60;
/// More failed nodes than a rack has, and well below kMaxFindingsPerCause.
constexpr std::size_t kMassFailureCount = 64;
/// Maximum number of titles in the advice of an outage.
constexpr std::size_t kMaxNamedFaults = 3;

void applyRoutineTime(const FindingContext& context, Match& match) {
    Finding& finding = match.finding;
    if (match.routineTime == base::Duration() || context.now >= finding.since + match.routineTime) {
        return;
    }
    if (context.findStartMargin(finding) == base::Duration()) {
        match.isTentative = true;
        return;
    }
    finding.severity = Severity::Info;
    finding.evidence.insert(finding.evidence.begin(),
                            phrase("The start was not observed. The condition is routine for {0}, "
                                   "and a fault if it lasts longer.",
                                   formatDuration(match.routineTime)));
    finding.advice = phrase("Check whether the condition lasts for {0} more.",
                            formatDuration(match.routineTime));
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

/// Returns true if a large part of the cluster has a mix of the conditions that overload or an
/// unreliable network produces, so that no single node is at fault.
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
    // The rule's own finding for several nodes has this subject, so one continues the other.
    FindingBuilder summary(CauseCode::Unresponsive, Severity::Warning, /*subject=*/"");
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
        summary.sampledAt(match.lastSampleAt.value_or(conditions.observations().snapshot.now()));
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
    if (3 * nodes.size() > conditions.nodeCount()) {
        summary.severity(Severity::Critical);
    }
    matches.erase(signs, matches.end());
    matches.push_back(summary.build());
}

/// Returns the nodes of `failures` as one match. The failures have one cause, and are in order of
/// their starts. `minCount` of them make a mass failure.
Match describeMassFailure(const std::vector<Match*>& failures, std::size_t minCount,
                          const NodeConditions& conditions) {
    const Finding& decisive = failures[std::min(minCount, failures.size()) - 1]->finding;
    FindingBuilder summary(decisive.cause, Severity::Warning, kClusterWideSubject);
    std::set<std::string> names;
    for (const Match* failure : failures) {
        summary.culprits(failure->finding.nodes);
        names.insert(failure->finding.nodes.begin(), failure->finding.nodes.end());
        if (failure->finding.since >= decisive.since - kGroupingWindow) {
            summary.setStartTimeIfEarlier(failure->finding.since);
        }
    }
    if (!decisive.isStartObserved()) {
        summary.markStartUnobserved();
    }
    const std::vector<std::string> nodes(names.begin(), names.end());
    const Phrase group = formatNodeGroup(nodes, TraitIndex(conditions.observations()).list(nodes));
    const auto mayBeRunning = [&conditions](const std::string& node) {
        const MemberStatus* status = findStatus(conditions.observations().snapshot, node);
        return status && isOnlyUnreachable(*status);
    };
    if (decisive.cause == CauseCode::Dead && std::ranges::any_of(nodes, mayBeRunning)) {
        summary.text(phrase("{0} nodes down or unreachable from here: {1}", nodes.size(), group));
    } else {
        summary.text(phrase(*findRule(decisive.cause).groupTitle, nodes.size(), group));
    }
    summary.evidence(phrase("Affected nodes: {0}", formatList(nodes, 12)))
        .evidence(phrase("For example: {0}", decisive.text))
        .advice(phrase(findRule(decisive.cause).groupAdvice.value(), group));
    return summary.build();
}

/// The matches of one cause that name nodes that are down.
struct NodeFailures {
    /// In order of their starts.
    std::vector<Match*> matches;
    std::size_t downCount = 0;
};

NodeFailures findLargestFailure(std::vector<Match>& matches, const NodeConditions& conditions) {
    const auto isDown = [&conditions](const std::string& node) {
        return conditions.of(node) == NodeCondition::Down;
    };
    std::map<CauseCode, NodeFailures> failures;
    for (Match& match : matches) {
        const Finding& finding = match.finding;
        // A failed server has no symptoms once it is listed as left.
        const bool isWithoutContact = match.symptoms.hasAny(kNoContactSymptoms) ||
                                      finding.cause == CauseCode::Dead ||
                                      finding.cause == CauseCode::Hung;
        if (match.isTentative || !finding.isAlarm() || !isWithoutContact) {
            continue;
        }
        if (const auto count = std::ranges::count_if(finding.nodes, isDown); count > 0) {
            failures[finding.cause].downCount += static_cast<std::size_t>(count);
            failures[finding.cause].matches.push_back(&match);
        }
    }
    NodeFailures largest;
    for (auto& [cause, each] : failures) {
        if (each.downCount > largest.downCount) {
            largest = std::move(each);
        }
    }
    std::ranges::stable_sort(largest.matches, {},
                             [](const Match* match) { return match->finding.since; });
    return largest;
}

/// The single matches stay, because each node returns at another time.
void combineMassFailure(std::vector<Match>& matches, const NodeConditions& conditions) {
    const auto [failures, downCount] = findLargestFailure(matches, conditions);
    if (failures.empty()) {
        return;
    }
    const std::size_t third = conditions.nodeCount() / 3;
    const bool isCritical = downCount > third && conditions.downCount() > third;
    if (!isCritical && failures.size() <= kMassFailureCount) {
        return;
    }
    Finding* mass = &failures.back()->finding;
    if (failures.size() > 1 && findRule(mass->cause).groupTitle) {
        Match combined =
            describeMassFailure(failures, std::min(third, kMassFailureCount) + 1, conditions);
        mass = &matches.emplace_back(std::move(combined)).finding;
    }
    if (isCritical) {
        // The statement is about the cluster, so it includes the nodes with another fault.
        const std::size_t total = std::max(downCount, conditions.downCount());
        mass->severity = Severity::Critical;
        mass->evidence.insert(
            mass->evidence.begin(),
            phrase("More than a third of the nodes are down or unreachable: {0} of {1}", total,
                   conditions.nodeCount()));
    }
}

/// Returns true if the match shows why running nodes fail. The advice of an outage already covers
/// dead nodes and the product's own conditions.
bool identifiesFault(const Match& match) {
    const CauseCode cause = match.finding.cause;
    if (cause == CauseCode::Dead || cause.productRule()) {
        return false;
    }
    const bool isCause = !isSymptom(cause) && !isConsequence(cause) && !isAccessFault(cause);
    return isCause && !match.isTentative && match.finding.isAlarm();
}

/// The faults must account for all culprits of the outage. Without culprits, they must affect half
/// of its nodes, because a service tolerates the loss of a minority.
void referToFaults(const std::vector<Match>& matches, Match& outage) {
    const bool hasCulprits = !outage.finding.nodes.empty();
    const std::vector<std::string>& nodes = hasCulprits ? outage.finding.nodes : outage.involved;
    std::set<std::string> unexplained(nodes.begin(), nodes.end());
    std::vector<std::string> explained;
    std::vector<Phrase> faults;
    for (const Match& match : matches) {
        if (!identifiesFault(match)) {
            continue;
        }
        const std::size_t countBefore = explained.size();
        for (const std::string& node : match.finding.nodes) {
            if (unexplained.erase(node) > 0) {
                explained.push_back(node);
            }
        }
        if (explained.size() > countBefore && faults.size() < kMaxNamedFaults) {
            faults.push_back(match.finding.text);
        }
    }
    const std::size_t maxUnexplained = hasCulprits ? 0 : explained.size();
    if (faults.empty() || unexplained.size() > maxUnexplained) {
        return;
    }
    outage.finding.advice =
        phrase("Check {0} first, and do not remove a running node. Probable cause: {1}.",
               formatList(explained), formatList(std::move(faults)));
}

}  // namespace

std::vector<Match> filterMatches(const FindingContext& context, std::vector<Match> matches) {
    if (context.visibility <= Visibility::Returning) {
        std::erase_if(matches,
                      [](const Match& match) { return !isAccessFault(match.finding.cause); });
    }
    for (Match& match : matches) {
        applyRoutineTime(context, match);
    }
    for (Match& match : matches) {
        if (isOutage(match.finding.cause)) {
            referToFaults(matches, match);
        }
    }
    if (isTroubleWidespread(matches, context.conditions)) {
        combineWidespreadMatches(matches, context.conditions);
    }
    combineMassFailure(matches, context.conditions);
    return matches;
}

}  // namespace swimscope::diagnosis
