#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/evidence/evidence.h"
#include "engine/monitor/diagnosis/thresholds.h"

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
        contactAt = std::max(contactAt, paths.lastResponseAt);
        if (reach.failure()) {
            contactAt = std::max(contactAt, reach.failure()->contactAt);
        }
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
        if (reach.isFetchFailing()) {
            ++unreachable;
        }
        if (isNewFailure) {
            ++newlyFailing;
        }
        // Behind a port forward, most nodes never respond, which is no loss of contact.
        if (reach.lastResponseTime() &&
            (isNewFailure || reach.lostSince() > paths.lastResponseAt + kLostPingDelay)) {
            ++newlySilent;
        }
        if (isBlockedBy(reach, poller::FetchError::NoNetwork) ||
            isBlockedBy(reach, poller::FetchError::AddressUnavailable)) {
            hasNoNetwork = true;
        }
    }
    // In a large cluster, it takes too long to poll every node.
    const bool hasSampleFailed =
        newlyFailing >= std::clamp<std::size_t>(nodes.size() / 2 + 1, 2, kOutageSampleSize) &&
        now > contactAt + kMinOutageSilence;
    const bool haveAllFailed = unreachable == nodes.size() && (unreachable > 1 || hasNoNetwork);
    const bool isLost = hasSampleFailed || haveAllFailed;
    const bool isSilenceRecent = now > paths.lastResponseAt + kMinLocalOutage &&
                                 now < paths.lastResponseAt + 2 * kMinOutageSilence;
    evidence.cluster.add(Fact::ContactFading,
                         newlySilent > 1 && !observed.snapshot.isOneShot() && isSilenceRecent);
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
    const bool isSilent = losing > 1;
    const auto respondsOnlyToPolls = [lastAck](const Reachability& reach) {
        return reach.lastLossAt() > lastAck + kLostPingDelay &&
               reach.fetchedAt() > reach.lostSince() && !reach.isFetchFailing();
    };
    // The nodes get their NoAck symptoms one after another. The first one must not be singled out.
    bool isConfirmed = false;
    for (const auto& [member, node] : evidence.nodes) {
        if (node.facts.has(Fact::NoAck)) {
            isConfirmed = true;
            evidence.paths.tcpOnlyNodes.emplace_back(node.name());
        } else if (isSilent && node.reach && respondsOnlyToPolls(*node.reach)) {
            evidence.paths.tcpOnlyNodes.emplace_back(node.name());
        }
    }
    const bool worksOnlyOverTcp = isSilent && isConfirmed && evidence.paths.tcpOnlyNodes.size() > 1;
    evidence.cluster.add(Fact::NoNodeAcks, isSilent);
    const bool isLocalPortBlocked = observed.store.inboundUdpBlocked ||
                                    observed.store.localPort.isBlocked(observed.snapshot.now());
    evidence.cluster.add(Fact::UdpUnavailable, isLocalPortBlocked || worksOnlyOverTcp);
}

/// Returns true if the only response comes through a loopback port of this host from a node with
/// the address of another host, and no advertised address has ever responded.
bool isBehindPortForward(const ClusterSnapshot& snapshot) {
    if (snapshot.responderCount() != 1 || !snapshot.view(0).address.ip.isLoopback()) {
        return false;
    }
    const MemberStatus* sender = findStatus(snapshot, snapshot.responderName(0));
    return sender && !snapshot.reachability().isOnThisHost(sender->address()) &&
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
    if (isBehindPortForward(observed.snapshot)) {
        evidence.cluster.add(Fact::Forwarded);
    } else {
        addUdpFacts(observed, evidence);
    }
}

}  // namespace swimscope::diagnosis
