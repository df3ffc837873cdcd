#include "engine/monitor/diagnosis/evidence/host_link_evidence.h"

#include <algorithm>
#include <map>

#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// An indirect probe shows for this long that its target runs: twice the interval of link scans.
constexpr base::Duration kIndirectAckLifetime = std::chrono::seconds(60);

/// A running node that was marked dead usually returns within two of Serf's reconnect intervals.
constexpr base::Duration kFalseDeathTime = std::chrono::seconds(60);

/// The time of the last successful indirect probe of one node, by the name of the peer.
using IndirectAcks = std::map<std::string_view, base::Instant>;

std::map<std::string_view, IndirectAcks> listIndirectAcks(const Observations& observed) {
    std::map<std::string_view, IndirectAcks> byNode;
    for (const auto& [names, link] : observed.store.links.all()) {
        if (link.failures() == 0 &&
            link.lastSuccess() > observed.snapshot.now() - kIndirectAckLifetime) {
            byNode[names.first][names.second] = link.lastSuccess();
            byNode[names.second][names.first] = link.lastSuccess();
        }
    }
    return byNode;
}

/// Returns the peers that reached `node` while this host did not. Returns none if `local`, the node
/// on this host, reached it too, unless the link is already known to be broken.
std::vector<std::string> listReachingPeers(const Observations& observed, const NodeEvidence& node,
                                           const IndirectAcks& acks, std::string_view local) {
    const Reachability& reach = *node.reach;
    const base::Instant from =
        node.facts.has(Fact::NeverResponded) ? base::Instant::min() : *reach.failedSince();
    const bool isKnown = observed.previous.nodesBehindHostLinks.contains(node.name());
    const base::Instant lastAttempt = std::max(reach.lastLossAt() - kLostPingDelay,
                                               reach.failure()->lastAt - kMinFetchFailureTime);
    std::vector<std::string> peers;
    for (const auto& [peer, at] : acks) {
        if (at <= from) {
            continue;
        }
        if (peer == local && !isKnown) {
            return {};
        }
        // A node that returns from an outage may respond to a peer first.
        if (isKnown || at < lastAttempt) {
            peers.emplace_back(peer);
        }
    }
    return peers;
}

/// Returns the nodes that do not respond to this host. After a repair, a known node still counts
/// until a new poll has a result.
std::vector<const NodeEvidence*> listUnreachedNodes(const Observations& observed,
                                                    const Evidence& evidence) {
    auto nodes = evidence.nodesWith({Fact::NoRoute, Fact::PollsKeepFailing});
    std::erase_if(nodes, [&](const NodeEvidence* node) {
        const bool awaitsPoll =
            observed.previous.nodesBehindHostLinks.contains(node->name()) &&
            node->reach->failure()->lastAt < node->reach->returnedAt() + kMinFetchFailureTime;
        return node->facts.hasAny({Fact::UdpAck, Fact::TcpAck}) && !awaitsPoll;
    });
    return nodes;
}

/// Returns true if this host cannot reach at least half of the peers that seem to be running.
bool areMostPeersUnreached(const ClusterSnapshot& snapshot, const Evidence& evidence) {
    // One failed poll counts, because the failures of a dead node become persistent first.
    const auto silent = evidence.nodesWith({Fact::NoRoute});
    const auto running = std::ranges::count_if(silent, [](const NodeEvidence* node) {
        const bool isListedAsLive = wire::isLiveState(toNodeState(node->status.verdict()));
        return node->facts.has(Fact::BehindHostLink) ||
               (isListedAsLive && node->facts.has(Fact::NeverResponded));
    });
    // The responders include the node on this host.
    return running > 0 && static_cast<std::size_t>(running) + 1 >= snapshot.responderCount();
}

/// Records the failed polls of `node` as a broken link of the node `local`.
void addHostLink(const NodeEvidence& node, const std::string& local, Phrase text,
                 Evidence& evidence) {
    const std::string name(node.name());

    evidence.symptoms.push_back(
        {Fact::LinkDown, name, local, std::move(text), *node.reach->failedSince()});
    evidence.hostLinks.unreachedPeers.push_back(name);
    evidence.probeRequests.push_back({Probe::IndirectProbes, name, node.status.address()});
}

/// Adds the unreachable nodes without an indirect ack to the broken links of `local`. These links
/// may be untestable, because poller::PairingPolicy excludes dead and reaped nodes.
void addUntestedHostLinks(base::Instant now, const std::string& local, Evidence& evidence) {
    using enum Fact;
    for (const NodeEvidence* node :
         evidence.nodesWith({NeverResponded, NoRoute}, {BehindHostLink})) {
        const Verdict verdict = node->status.verdict();
        const base::Instant deadline = node->status.verdictSince() + kFalseDeathTime;
        if (wire::isLiveState(toNodeState(verdict))) {
            addHostLink(
                *node, local,
                phrase("{0} does not respond to this host, which runs {1}", node->name(), local),
                evidence);
        } else if (verdict == Verdict::Dead && now < deadline) {
            evidence.rechecks.add(deadline);
            addHostLink(
                *node, local,
                phrase("{0} is reported dead (not verified) and may be down or only cut off",
                       node->name()),
                evidence);
        }
    }
}

}  // namespace

const NodeEvidence* findNodeOnThisHost(const ClusterSnapshot& snapshot, const Evidence& evidence) {
    for (const NodeEvidence* node : evidence.nodesWith({Fact::MemberList})) {
        const base::Endpoint address = node->status.address();
        const bool isLocal =
            !address.ip.isLoopback() && snapshot.reachability().isOnThisHost(address);
        if (isLocal && node->reach->respondsAsAdvertised() && !node->status.isVisitor()) {
            return node;
        }
    }
    return nullptr;
}

/// If a node of the cluster runs on this host, each poll also tests one of that node's links. The
/// link matrix omits those failures, because it needs a target that responds to this host.
void collectHostLinkEvidence(const Observations& observed, Evidence& evidence) {
    using enum Fact;
    const ClusterSnapshot& snapshot = observed.snapshot;
    const auto silent = listUnreachedNodes(observed, evidence);
    const NodeEvidence* local = silent.empty() ? nullptr : findNodeOnThisHost(snapshot, evidence);
    if (!local) {
        return;
    }

    const std::string localName(local->name());
    auto acks = listIndirectAcks(observed);
    for (const NodeEvidence* node : silent) {
        const auto peers = listReachingPeers(observed, *node, acks[node->name()], localName);
        if (peers.empty()) {
            continue;
        }
        evidence.node(snapshot, node->member).facts.add(BehindHostLink);
        evidence.cluster.add(HostLinksFail);
        addHostLink(*node, localName,
                    phrase("{0} responds to {1}, but not to this host, which runs {2}",
                           node->name(), formatList(peers), localName),
                    evidence);
    }
    const bool areMostUnreached = areMostPeersUnreached(snapshot, evidence);
    if (!evidence.cluster.has(HostLinksFail)) {
        // The poll of a dead node has a short timeout, so it fails before the others of its round.
        evidence.cluster.add(HostLinksUntested, areMostUnreached || !snapshot.hasCompletedRound());
        return;
    }
    if (areMostUnreached) {
        addUntestedHostLinks(snapshot.now(), localName, evidence);
    }
    evidence.hostLinks.node = localName;
}

}  // namespace swimscope::diagnosis
