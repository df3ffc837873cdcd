#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/evidence/connectivity_evidence.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Behind a port forward, polls and routine pings are expected to fail. Their failures therefore
/// show nothing about the nodes.
void dropForwardingSymptoms(Evidence& evidence) {
    if (!evidence.cluster.has(Fact::Forwarded)) {
        return;
    }
    constexpr Facts kExpected{Fact::FetchFailed, Fact::NoAck, Fact::PingLoss};
    std::erase_if(evidence.symptoms, [&](const Symptom& symptom) {
        return kExpected.has(symptom.kind) && !symptom.isFromPingSeries;
    });
}

/// Adds the broken links of the node on this host to those that indirect probes have found. The
/// peers behind these links are running, so their failed polls and their reaping are no symptoms of
/// their own.
void mergeHostLinks(base::Instant now, Evidence& evidence) {
    const HostLinkEvidence& host = evidence.hostLinks;
    if (host.unreachedPeers.empty()) {
        return;
    }
    LinkPattern& links = evidence.connectivity.links;
    std::vector<std::string>& peers = links.peersOfFaultyNodes[host.node];
    peers.insert(peers.end(), host.unreachedPeers.begin(), host.unreachedPeers.end());
    // The failed polls are a present condition.
    links.lastFailureAt = now;
    const std::set<std::string_view> explained(peers.begin(), peers.end());
    std::erase_if(evidence.symptoms, [&explained](const Symptom& symptom) {
        return Facts{Fact::FetchFailed, Fact::Reaped}.has(symptom.kind) &&
               explained.contains(symptom.node);
    });
}

/// Returns true if nodes respond that were known before the new node `member`, and no node in their
/// groups lists it.
bool isOutsideCluster(const Observations& observed, std::size_t member) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    std::set<std::size_t> earlierGroups;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const MemberStatus* node = findStatus(snapshot, snapshot.responderName(responder));
        if (node && !node->isVisitor() && node->joinedAt() < snapshot.status(member).joinedAt()) {
            earlierGroups.insert(observed.partitions.groupIndex(responder));
        }
    }
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        if (snapshot.reportedState(member, responder) &&
            earlierGroups.contains(observed.partitions.groupIndex(responder))) {
            return false;
        }
    }
    return !earlierGroups.empty();
}

/// A new node at the address of a failed one replaces that node only by joining the cluster.
void dropForeignSuccessors(const Observations& observed, Evidence& evidence) {
    for (auto& [member, node] : evidence.nodes) {
        // A later partition does not undo a replacement.
        if (!node.facts.has(Fact::HasSuccessor) ||
            observed.previous.successors.contains(node.name())) {
            continue;
        }
        const auto successor = observed.snapshot.matrix().findMember(node.successor);
        if (successor && isOutsideCluster(observed, *successor)) {
            node.facts.remove(Fact::HasSuccessor);
        }
    }
}

/// A registry identifies instances, so it overrides the successors that addresses and join times
/// suggest.
void applyRegistrySuccessors(Evidence& evidence) {
    for (const auto& [member, successor] : evidence.registrySuccessors) {
        NodeEvidence& node = evidence.nodes.at(member);
        if (successor) {
            node.facts.add(Fact::HasSuccessor);
            node.successor = *successor;
        } else {
            node.facts.remove(Fact::HasSuccessor);
        }
    }
}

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
    const ClusterSnapshot& snapshot = observed.snapshot;
    dropForeignSuccessors(observed, evidence);
    applyRegistrySuccessors(evidence);
    // Symptoms are removed first, because markClosedPorts() changes the kind that selects them.
    dropForwardingSymptoms(evidence);
    mergeHostLinks(snapshot.now(), evidence);
    // If both apply, the shared address takes precedence.
    attributeSuspicionsToLossyNode(observed, evidence);
    attributeSuspicionsToSharedAddress(snapshot, evidence);
    // markClosedPorts() reads the corrected start times.
    dateFailureSymptoms(snapshot, evidence);
    markClosedPorts(snapshot, evidence);
}

}  // namespace swimscope::diagnosis
