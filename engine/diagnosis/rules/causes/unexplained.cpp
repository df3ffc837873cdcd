#include <algorithm>
#include <map>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the address that served the node's member list now refuses connections.
bool hasExited(const Reachability& reach) {
    return reach.isConnectionRefused() && reach.fetchedAt && reach.fetchedFrom == reach.address;
}

Phrase formatUnreachableAdvice(const ClusterSnapshot& snapshot,
                               const std::vector<Symptom>& symptoms) {
    std::size_t keys = 0;
    std::size_t ended = 0;
    for (const Symptom& symptom : symptoms) {
        if (const Reachability* reach = snapshot.reachability().find(symptom.node)) {
            keys += reach->failureKind == poller::FetchError::KeyMismatch ? 1 : 0;
            ended += hasExited(*reach) ? 1 : 0;
        }
    }
    if (keys == symptoms.size()) {
        return phrase(
            "Add the gossip key that these nodes use. None of the configured keys decrypts their "
            "responses.");
    }
    if (2 * ended > symptoms.size()) {
        return phrase(
            "Check that the processes are still running and that no firewall is blocking this "
            "host. Connections to {0} of these nodes succeeded earlier but are now refused. Peers "
            "take some time to detect a failure.",
            ended);
    }
    return phrase(
        "Check whether these addresses are reachable from this host. If not, run Swimscope on a "
        "cluster host or use a port forward to each node. The results do not include the member "
        "views of these nodes.");
}

/// Builds a single finding for all unreachable nodes. If the cluster is reached through a port
/// forward, nearly every node is unreachable, and one finding per node would flood the list.
Finding makeUnreachableFinding(const ClusterSnapshot& snapshot,
                               const std::vector<Symptom>& symptoms) {
    std::vector<std::string> names;
    names.reserve(symptoms.size());
    for (const Symptom& symptom : symptoms) {
        names.push_back(symptom.node);
    }
    FindingBuilder finding(CauseCode::Unreachable, Severity::Warning, "");
    finding.text(phrase("Cannot poll {0}: {1}", counted(names.size(), "{0} node", "{0} nodes"),
                        formatList(names)));
    for (const Symptom& symptom : symptoms) {
        finding.culprit(symptom.node).evidence(symptom.text).setStartTimeIfEarlier(symptom.since);
    }
    finding.advice(formatUnreachableAdvice(snapshot, symptoms));
    return finding.build();
}

Phrase formatSymptomAdvice(const ClusterSnapshot& snapshot, const Symptom& symptom) {
    // A response that predates the symptom does not show that the node is running.
    const Reachability* reach = snapshot.reachability().find(symptom.node);
    const auto last = reach ? reach->lastResponseTime() : std::nullopt;
    const bool isRunning = last && *last > symptom.since && !reach->isFetchFailing();
    switch (symptom.kind) {
        case SymptomKind::ReportedSuspect:
            return isRunning
                       ? phrase(
                             "Check the network between the node and the peers that suspect it, "
                             "starting with UDP. The node is running and responds to Swimscope.")
                       : phrase(
                             "Check that {0} is running and not overloaded. It will be declared "
                             "dead within seconds unless it refutes the suspicion.",
                             symptom.node);
        case SymptomKind::Missing:
            return phrase(
                "Wait for a push/pull with a node that lists {0}. If the entry is still missing, "
                "check for failing push/pull syncs or an allowlist that rejects its address.",
                symptom.node);
        case SymptomKind::PingLoss:
        case SymptomKind::NoAck:
            return phrase("Check the network between this host and {0}, starting with UDP.",
                          symptom.node);
        default:
            return phrase(
                "Check that {0} is running, and poll the cluster again to see how each node lists "
                "it.",
                symptom.node);
    }
}

/// Reports each observer whose member list lacks several live nodes.
void reportIncompleteMemberLists(std::vector<Symptom>& symptoms, std::vector<Finding>& out) {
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
            finding.node(symptom.node).evidence(symptom.text).setStartTimeIfEarlier(symptom.since);
        }
        finding
            .text(phrase("Incomplete member list: {0} does not list {1}", nodeName,
                         formatList(names)))
            .advice(phrase("Rejoin {0} to the cluster, and check whether its push/pull syncs are "
                           "failing. Other nodes report the missing nodes as alive.",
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
           snapshot.now() < symptom.since + kRefuteTime;
}

CauseCode fallbackCause(SymptomKind kind) {
    return kind == SymptomKind::PingLoss || kind == SymptomKind::NoAck ? CauseCode::PacketLoss
                                                                       : CauseCode::Suspected;
}

}  // namespace

std::vector<Finding> reportUnexplainedSymptoms(const ClusterSnapshot& snapshot,
                                               std::vector<Symptom> symptoms) {
    std::vector<Finding> findings;
    reportIncompleteMemberLists(symptoms, findings);
    const auto unreachableEnd = std::stable_partition(
        symptoms.begin(), symptoms.end(),
        [](const Symptom& symptom) { return symptom.kind == SymptomKind::FetchFailed; });
    if (unreachableEnd != symptoms.begin()) {
        findings.push_back(makeUnreachableFinding(snapshot, {symptoms.begin(), unreachableEnd}));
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
        finding.text(all.front()->text).advice(formatSymptomAdvice(snapshot, *all.front()));
        finding.culprit(key.first);
        for (const Symptom* symptom : all) {
            finding.evidence(symptom->text).setStartTimeIfEarlier(symptom->since);
            if (!symptom->other.empty()) {
                finding.node(symptom->other);
            }
        }
        findings.push_back(finding.build());
    }
    return findings;
}

namespace {

/// Reports a partition found by indirect probes between all pairs of nodes. Member lists may not
/// show it, because a node that reaches all groups, such as the local node, relays their gossip.
bool detectPartitionFromProbes(const RuleContext& context, Hypotheses& out) {
    const auto partition =
        std::find_if(context.badLinks.begin(), context.badLinks.end(),
                     [](const Finding& link) { return link.cause == CauseCode::Partition; });
    if (partition == context.badLinks.end()) {
        return false;
    }
    out.addConfirmed(*partition);
    return true;
}

}  // namespace

void runAllRules(const RuleContext& context, Hypotheses& out) {
    detectLocalHostProblems(context, out);
    // A partition already explains widespread suspicions, so skip the rules for mutual and false
    // suspicions if there is one.
    const bool measured = detectPartitionFromProbes(context, out);
    const bool partition = measured || context.partitions.isPartitioned();
    const bool mutual = !partition && detectMutualSuspicions(context, out);
    if (!mutual && !measured) {
        detectPartitions(context, out);
    }
    detectDeadNodes(context, out);
    detectUnresponsiveNodes(context, out);
    if (!partition && !mutual) {
        detectFalseSuspicions(context, out);
    }
    if (!partition) {
        detectStaleMembers(context, out);
    }
    detectRestarts(context, out);
    detectIdentityConflicts(context, out);
    for (const Finding& link : context.badLinks) {
        out.addCandidate(link);
    }
}

}  // namespace swimscope::diagnosis
