#include <algorithm>
#include <map>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

Phrase formatSymptomAdvice(const ClusterSnapshot& snapshot, const Symptom& symptom) {
    // A response that predates the symptom does not show that the node is running.
    const Reachability* reach = snapshot.reachability().find(symptom.node);
    const auto last = reach ? reach->lastResponseTime() : std::nullopt;
    const bool isRunning = last && *last > symptom.since && !reach->isFetchFailing();
    switch (symptom.kind) {
        case Fact::ReportedSuspect:
            return isRunning
                       ? phrase(
                             "Check the network between the node and the peers that suspect it, "
                             "starting with UDP. The node is running and responds to Swimscope.")
                       : phrase(
                             "Check that {0} is running and not overloaded. It will be declared "
                             "dead within seconds unless it refutes the suspicion.",
                             symptom.node);
        case Fact::Missing:
            return phrase(
                "Wait for a push/pull with a node that lists {0}. If the entry is still missing, "
                "check for failing push/pull syncs or an allowlist that rejects its address.",
                symptom.node);
        case Fact::PingLoss:
        case Fact::NoAck:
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
void reportIncompleteMemberLists(std::vector<Symptom>& symptoms, Reporter& out) {
    std::map<std::string, std::vector<Symptom>> missing;
    for (const Symptom& symptom : symptoms) {
        if (symptom.kind == Fact::Missing && !symptom.other.empty()) {
            missing[symptom.other].push_back(symptom);
        }
    }
    for (const auto& [nodeName, all] : missing) {
        if (all.size() < 2) {
            continue;
        }
        std::vector<std::string> names;
        FindingBuilder& finding = out.add(nodeName);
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
        std::erase_if(symptoms, [&nodeName = nodeName](const Symptom& symptom) {
            return symptom.kind == Fact::Missing && symptom.other == nodeName;
        });
    }
}

/// Returns true if the suspicion is so recent that it may still be refuted.
bool isNewSuspicion(const ClusterSnapshot& snapshot, const Symptom& symptom) {
    return symptom.kind == Fact::ReportedSuspect && !snapshot.isOneShot() &&
           snapshot.now() < symptom.since + kRefuteTime;
}

void reportSuspectedNodes(const RuleContext& context, Reporter& out) {
    std::vector<Symptom> symptoms;
    for (const Symptom* symptom : context.unexplained) {
        symptoms.push_back(*symptom);
    }
    reportIncompleteMemberLists(symptoms, out);
    std::map<std::string, std::vector<const Symptom*>> byNode;
    for (const Symptom& symptom : symptoms) {
        byNode[symptom.node].push_back(&symptom);
    }
    for (const auto& [name, all] : byNode) {
        const bool isNew = std::all_of(all.begin(), all.end(), [&](const Symptom* symptom) {
            return isNewSuspicion(context.snapshot, *symptom);
        });
        FindingBuilder& finding = out.add(name).culprit(name);
        finding.severity(isNew ? Severity::Info : Severity::Warning)
            .text(all.front()->text)
            .advice(formatSymptomAdvice(context.snapshot, *all.front()));
        for (const Symptom* symptom : all) {
            if (!symptom->other.empty()) {
                finding.node(symptom->other);
            }
        }
    }
}

}  // namespace

Rule makeSuspectedRule() {
    using enum Fact;
    return {
        .code = "suspected",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, NoAck, PingLoss, LinkDown,
                     RepeatedRefutes},
        .cluster = {.report = reportSuspectedNodes},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
