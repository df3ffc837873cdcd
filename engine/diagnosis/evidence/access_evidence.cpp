#include <algorithm>
#include <set>

#include "engine/diagnosis/evidence/evidence.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if polls of the node fail with `error` and the node acks no pings.
bool isBlockedBy(const Reachability& reach, poller::FetchError error) {
    return reach.failsWith(error) && !reach.hasUdpAckSinceFailure();
}

void addOutageFacts(const Observations& observed, Evidence& evidence) {
    const auto nodes = observed.snapshot.reachability().referenceNodes();
    PathEvidence& paths = evidence.paths;
    const base::Instant now = observed.snapshot.now();
    base::Instant contactAt{};
    for (const ReachabilityTracker::Entry* node : nodes) {
        const Reachability& reach = node->second;
        paths.lastResponseAt =
            std::max(paths.lastResponseAt, reach.lastResponseTime().value_or(base::Instant{}));
        contactAt = std::max({contactAt, paths.lastResponseAt,
                              reach.failure() ? reach.failure()->contactAt : contactAt});
    }
    std::size_t unreachable = 0;
    std::size_t newlyFailing = 0;
    std::size_t newlySilent = 0;
    bool hasNoNetwork = false;
    for (const ReachabilityTracker::Entry* node : nodes) {
        const auto& [name, reach] = *node;
        paths.silentNodes.push_back(name);
        if (reach.isHostReachable() || reach.hasUdpAckSinceFailure()) {
            continue;
        }
        const bool isNewFailure = reach.failedSince() > paths.lastResponseAt;
        unreachable += reach.isFetchFailing() ? 1 : 0;
        newlyFailing += isNewFailure ? 1 : 0;
        // Behind a port forward, most nodes never respond, which is no loss of contact.
        if (reach.lastResponseTime() &&
            (isNewFailure || reach.lostSince() > paths.lastResponseAt + kLostPingDelay)) {
            ++newlySilent;
        }
        hasNoNetwork = hasNoNetwork || isBlockedBy(reach, poller::FetchError::NoNetwork) ||
                       isBlockedBy(reach, poller::FetchError::AddressUnavailable);
    }
    // In a large cluster, it takes too long to poll every node.
    const bool hasSampleFailed =
        newlyFailing >= std::clamp<std::size_t>(nodes.size() / 2 + 1, 2, kOutageSampleSize) &&
        now > contactAt + kMinOutageSilence;
    const bool isLost =
        hasSampleFailed || (unreachable == nodes.size() && (unreachable > 1 || hasNoNetwork));
    evidence.cluster.add(Fact::ContactFading,
                         newlySilent > 1 && !observed.snapshot.isOneShot() &&
                             now > paths.lastResponseAt + kMinLocalOutage &&
                             now < paths.lastResponseAt + 2 * kMinOutageSilence);
    evidence.cluster.add(Fact::NoNodeResponds, isLost);
    evidence.cluster.add(Fact::HostOffline, isLost && hasNoNetwork);
}

void addUdpFacts(const Observations& observed, Evidence& evidence) {
    const auto nodes = observed.snapshot.reachability().referenceNodes();
    base::Instant lastAck{};
    for (const ReachabilityTracker::Entry* node : nodes) {
        lastAck = std::max(lastAck, node->second.udpAckAt().value_or(lastAck));
    }
    const auto losing = std::ranges::count_if(nodes, [lastAck](const auto* node) {
        return node->second.lastLossAt() > lastAck + kLostPingDelay;
    });
    // The nodes get their NoAck symptoms one after another. The first one must not be singled out.
    bool isConfirmed = false;
    for (const auto& [member, node] : evidence.nodes) {
        isConfirmed = isConfirmed || node.facts.has(Fact::NoAck);
        if (node.facts.has(Fact::NoAck) ||
            (losing > 1 && node.reach && node.reach->lastLossAt() > lastAck + kLostPingDelay &&
             node.reach->fetchedAt() > node.reach->lostSince() && !node.reach->isFetchFailing())) {
            evidence.paths.tcpOnlyNodes.emplace_back(node.name());
        }
    }
    const bool isSilent = losing > 1;
    evidence.cluster.add(Fact::NoNodeAcks, isSilent);
    evidence.cluster.add(Fact::UdpUnavailable,
                         observed.store.inboundUdpBlocked ||
                             (isSilent && isConfirmed && evidence.paths.tcpOnlyNodes.size() > 1));
}

/// Returns true if the only response comes through a loopback port of this host from a node with a
/// routable address, and no advertised address has ever responded.
bool isBehindPortForward(const ClusterSnapshot& snapshot) {
    if (snapshot.responderCount() != 1 || !snapshot.view(0).address.ip.isLoopback()) {
        return false;
    }
    const MemberStatus* sender = findStatus(snapshot, snapshot.responderName(0));
    return sender && !sender->address().ip.isLoopback() &&
           std::ranges::none_of(snapshot.reachability().all(), [](const auto& entry) {
               return entry.second.respondsAsAdvertised();
           });
}

}  // namespace

void collectAccessEvidence(const Observations& observed, Evidence& evidence) {
    for (const auto& [name, reach] : observed.snapshot.reachability().all()) {
        if (isBlockedBy(reach, poller::FetchError::Forbidden)) {
            evidence.paths.forbiddenNodes.push_back(name);
            evidence.cluster.add(Fact::SendsForbidden);
        }
    }
    addOutageFacts(observed, evidence);
    evidence.paths.silentPods =
        observed.store.pods.listPodsBehindIsolation(observed.snapshot.reachability());
    if (!evidence.paths.silentPods.empty()) {
        evidence.cluster.add(Fact::EnginePodIsolated);
        evidence.cluster.add(Fact::NoNodeResponds);
    }
    if (!isBehindPortForward(observed.snapshot)) {
        addUdpFacts(observed, evidence);
        return;
    }
    // Failed polls and pings are expected, so they show nothing about the nodes.
    evidence.cluster.add(Fact::Forwarded);
    std::erase_if(evidence.symptoms, [](const Symptom& symptom) {
        return Facts{Fact::FetchFailed, Fact::NoAck, Fact::PingLoss}.has(symptom.kind);
    });
}

}  // namespace swimscope::diagnosis
