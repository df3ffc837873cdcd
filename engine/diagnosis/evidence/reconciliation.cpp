#include <algorithm>
#include <set>

#include "engine/diagnosis/evidence/connectivity_evidence.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// A lossy node suspects healthy peers and drops the refutations that it should relay. Member
/// lists then show only which node adopted a suspicion, so they cannot identify its origin.
void attributeSuspicionsToLossyNode(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const auto lossy = evidence.nodesWith({Fact::PathLossy});
    if (lossy.empty()) {
        return;
    }
    for (Symptom& symptom : evidence.symptoms) {
        const auto member = snapshot.matrix().findMember(symptom.node);
        const bool isPeerReport =
            Facts{Fact::ReportedSuspect, Fact::ReportedDead}.has(symptom.kind);
        const bool isResponding = member && snapshot.isResponding(*member);
        if (!isPeerReport || !isResponding || !canTestLinks(snapshot, evidence, symptom.node)) {
            continue;
        }
        const Tally tally = snapshot.matrix().tally(*member);
        const auto first = observed.store.suspicions.firstSuspicion(symptom.node);
        if (first && first->fromGossip) {
            symptom.other = first->suspecter;
        } else if (2 * tally.alive > tally.total()) {
            symptom.other = lossy.front()->name();
        }
    }
}

/// A node with a shared address misses the acks that reach the other host, so it keeps
/// suspecting healthy peers.
void attributeSuspicionsToSharedAddress(const ClusterSnapshot& snapshot, Evidence& evidence) {
    const auto sharing = evidence.nodesWith({Fact::SharedAddress});
    if (sharing.empty()) {
        return;
    }
    for (Symptom& symptom : evidence.symptoms) {
        const auto member = snapshot.matrix().findMember(symptom.node);
        const bool isSuspicion =
            Facts{Fact::RepeatedRefutes, Fact::ReportedSuspect}.has(symptom.kind);
        const bool isResponding = member && snapshot.isResponding(*member);
        if (isSuspicion && isResponding && canTestLinks(snapshot, evidence, symptom.node)) {
            symptom.other = sharing.front()->name();
        }
    }
}

/// A node can be suspected long before it fails, for example across a partition. The symptoms of
/// the failure do not predate its last response. Its earlier restarts do.
void dateFailureSymptoms(const ClusterSnapshot& snapshot, Evidence& evidence) {
    for (Symptom& symptom : evidence.symptoms) {
        if (symptom.kind == Fact::Restarted) {
            continue;
        }
        const Reachability* reach = snapshot.reachability().find(symptom.node);
        if (reach && reach->isUnresponsive() && !snapshot.isOneShot()) {
            symptom.since =
                std::max(symptom.since, reach->lastResponseTime().value_or(symptom.since));
        }
    }
}

/// Replaces the failed poll of a node that has just exited with Fact::PortClosed. Until the peers
/// react, a crash is indistinguishable from a restart or a leave.
void markClosedPorts(const ClusterSnapshot& snapshot, Evidence& evidence) {
    for (Symptom& symptom : evidence.symptoms) {
        const auto member = snapshot.matrix().findMember(symptom.node);
        if (symptom.kind != Fact::FetchFailed || !member || snapshot.isOneShot()) {
            continue;
        }
        const NodeEvidence& node = evidence.node(snapshot, *member);
        const bool isUnconfirmedExit =
            node.facts.has(Fact::ProcessExited) && !node.facts.has(Fact::FailureConfirmed);
        if (isUnconfirmedExit && (snapshot.now() < symptom.since + kExitGraceTime ||
                                  node.facts.has(Fact::ReportedSuspect))) {
            symptom.kind = Fact::PortClosed;
        }
    }
}

}  // namespace

void reconcileEvidence(const Observations& observed, Evidence& evidence) {
    attributeSuspicionsToLossyNode(observed, evidence);
    attributeSuspicionsToSharedAddress(observed.snapshot, evidence);
    dateFailureSymptoms(observed.snapshot, evidence);
    markClosedPorts(observed.snapshot, evidence);
}

}  // namespace swimscope::diagnosis
