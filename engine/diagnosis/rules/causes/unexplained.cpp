#include <algorithm>
#include <map>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the address that served the node's member list now refuses connections.
bool hasExited(const Reachability& reach) {
    return reach.isRefusing() && reach.fetchedAt && reach.fetchedFrom == reach.address;
}

Phrase adviceForUnreachable(const ClusterSnapshot& snapshot, const std::vector<Symptom>& symptoms) {
    std::size_t keys = 0;
    std::size_t ended = 0;
    for (const Symptom& symptom : symptoms) {
        if (const Reachability* reach = snapshot.reachability().find(symptom.node)) {
            keys += reach->failureKind == poller::FetchError::KeyMismatch ? 1 : 0;
            ended += hasExited(*reach) ? 1 : 0;
        }
    }
    if (keys == symptoms.size()) {
        return phrase("They answer with a key that we do not have: add the one that they use.");
    }
    if (2 * ended > symptoms.size()) {
        return phrase(
            "Where {0} of them answered before, the port refuses now: look whether their processes "
            "still run, or a firewall rejects us. The others need a while to notice a death.",
            ended);
    }
    return phrase(
        "What they say is not known, so nothing here speaks for them. If their addresses cannot be "
        "reached from here, ask from a host of the cluster or through a port-forward to each.");
}

/// Builds one finding for all unreachable nodes. Through a port forward, nearly every node is
/// unreachable.
Finding reportUnreachable(const ClusterSnapshot& snapshot, const std::vector<Symptom>& symptoms) {
    std::vector<std::string> names;
    names.reserve(symptoms.size());
    for (const Symptom& symptom : symptoms) {
        names.push_back(symptom.node);
    }
    FindingBuilder finding(CauseCode::Unreachable, Severity::Warning, "");
    finding.text(phrase("{0} could not be read: {1}",
                        counted(names.size(), "{0} member", "{0} members"), formatList(names)));
    for (const Symptom& symptom : symptoms) {
        finding.culprit(symptom.node).evidence(symptom.text).sinceEarliest(symptom.since);
    }
    finding.advice(adviceForUnreachable(snapshot, symptoms));
    return finding.build();
}

Phrase adviceFor(const ClusterSnapshot& snapshot, const Symptom& symptom) {
    // A response that predates the symptom does not show that the node is running.
    const Reachability* reach = snapshot.reachability().find(symptom.node);
    const auto last = reach ? reach->lastResponse() : std::nullopt;
    const bool isRunning = last && *last > symptom.since && !reach->isFailing();
    switch (symptom.kind) {
        case SymptomKind::ReportedSuspect:
            return isRunning ? phrase(
                                   "It runs and answers us: look at the network between it and "
                                   "its accusers, UDP first.")
                             : phrase(
                                   "Look whether {0} runs and is not overloaded; unless it "
                                   "refutes, it is declared dead within seconds.",
                                   symptom.node);
        case SymptomKind::Missing:
            return phrase(
                "Table exchanges with anybody who lists {0} repair this, unless they "
                "fail or an allow list refuses its address.",
                symptom.node);
        case SymptomKind::PingLoss:
        case SymptomKind::NoAck:
            return phrase("Look at the network between here and {0}, UDP first.", symptom.node);
        default:
            return phrase(
                "Read the tables again to see who believes it, and look whether {0} "
                "runs.",
                symptom.node);
    }
}

/// Reports each observer whose member list lacks several live nodes.
void reportIncompleteLists(std::vector<Symptom>& symptoms, std::vector<Finding>& out) {
    std::map<std::string, std::vector<Symptom>> missing;
    for (const Symptom& symptom : symptoms) {
        if (symptom.kind == SymptomKind::Missing && !symptom.other.empty()) {
            missing[symptom.other].push_back(symptom);
        }
    }
    for (const auto& [nodeName, all] : missing) {
        if (all.size() < 2) {
            continue;
        }
        std::vector<std::string> names;
        FindingBuilder finding(CauseCode::Suspected, Severity::Warning, nodeName);
        finding.culprit(nodeName);
        for (const Symptom& symptom : all) {
            names.push_back(symptom.node);
            finding.node(symptom.node).evidence(symptom.text).sinceEarliest(symptom.since);
        }
        finding
            .text(phrase("{0} does not list {1}, whom the others hold alive", nodeName,
                         formatList(names)))
            .advice(phrase("Let {0} join again, and look whether table exchanges with it fail.",
                           nodeName));
        out.push_back(finding.build());
        std::erase_if(symptoms, [&nodeName = nodeName](const Symptom& symptom) {
            return symptom.kind == SymptomKind::Missing && symptom.other == nodeName;
        });
    }
}

/// Returns true if the suspicion is so recent that it may still be refuted.
bool isNewSuspicion(const ClusterSnapshot& snapshot, const Symptom& symptom) {
    return symptom.kind == SymptomKind::ReportedSuspect && !snapshot.isOneShot() &&
           snapshot.now() < symptom.since + ClusterSnapshot::kRefuteTime;
}

CauseCode fallbackCause(SymptomKind kind) {
    return kind == SymptomKind::PingLoss || kind == SymptomKind::NoAck ? CauseCode::PacketLoss
                                                                       : CauseCode::Suspected;
}

}  // namespace

std::vector<Finding> reportUnexplained(const ClusterSnapshot& snapshot,
                                       std::vector<Symptom> symptoms) {
    std::vector<Finding> findings;
    reportIncompleteLists(symptoms, findings);
    const auto unreachableEnd = std::stable_partition(
        symptoms.begin(), symptoms.end(),
        [](const Symptom& symptom) { return symptom.kind == SymptomKind::FetchFailed; });
    if (unreachableEnd != symptoms.begin()) {
        findings.push_back(reportUnreachable(snapshot, {symptoms.begin(), unreachableEnd}));
    }
    std::map<std::pair<std::string, CauseCode>, std::vector<const Symptom*>> byMember;
    for (auto symptom = unreachableEnd; symptom != symptoms.end(); ++symptom) {
        byMember[{symptom->node, fallbackCause(symptom->kind)}].push_back(&*symptom);
    }
    for (const auto& [key, all] : byMember) {
        const bool isNew = std::all_of(all.begin(), all.end(), [&](const Symptom* symptom) {
            return isNewSuspicion(snapshot, *symptom);
        });
        FindingBuilder finding(key.second, isNew ? Severity::Info : Severity::Warning, key.first);
        finding.text(all.front()->text).advice(adviceFor(snapshot, *all.front()));
        finding.culprit(key.first);
        for (const Symptom* symptom : all) {
            finding.evidence(symptom->text).sinceEarliest(symptom->since);
            if (!symptom->other.empty()) {
                finding.node(symptom->other);
            }
        }
        findings.push_back(finding.build());
    }
    return findings;
}

namespace {

/// Reports a partition found by the connectivity test. Member lists may not show it, because a node
/// that reaches all groups, such as the local node, relays their gossip.
bool proveMeasuredPartition(const RuleContext& context, Hypotheses& out) {
    const auto partition =
        std::find_if(context.badLinks.begin(), context.badLinks.end(),
                     [](const Finding& link) { return link.cause == CauseCode::Partition; });
    if (partition == context.badLinks.end()) {
        return false;
    }
    out.prove(*partition);
    return true;
}

}  // namespace

void proposeAll(const RuleContext& context, Hypotheses& out) {
    proposeLocalCauses(context, out);
    // A partition already explains widespread suspicions, so the rules for those are skipped.
    const bool measured = proveMeasuredPartition(context, out);
    const bool partition = measured || context.partitions.isPartitioned();
    const bool mutual = !partition && proposeMutualSuspicions(context, out);
    if (!mutual && !measured) {
        proposePartitions(context, out);
    }
    proposeDead(context, out);
    proposeUnresponsive(context, out);
    if (!partition && !mutual) {
        proposeFalseSuspicions(context, out);
    }
    if (!partition) {
        proposeStaleMembers(context, out);
    }
    proposeRestarts(context, out);
    proposeIdentityConflicts(context, out);
    for (const Finding& link : context.badLinks) {
        out.propose(link);
    }
}

}  // namespace swimscope::diagnosis
