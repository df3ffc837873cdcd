#include <algorithm>
#include <set>

#include "engine/common/base/format.h"
#include "engine/products/dskit/dskit_tracker.h"

namespace swimscope::products {

namespace {

/// Only a process with the same instance ID replaces a node that is in a ring. It does so at any
/// address.
void addRegistrySuccessors(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const RingNodes nodes(snapshot.matrix(), snapshot.reachability());
    for (const auto& [member, node] : evidence.nodes) {
        const RingNodes::Node* current =
            nodes.findInstance(stripRandomSuffix(node.name()), node.name());
        if (current && current->name != node.name() && current->isRunning()) {
            // Processes on one host can share the name prefix, but those run at the same time.
            const MemberStatus& next = *findStatus(snapshot, current->name);
            const auto lastResponse = node.status.lastResponseTime();
            const bool isNewer = !lastResponse || next.joinedAt() > *lastResponse - kHeartbeatSlack;
            const bool hasStopped = !nodes.find(node.name())->isRunning() ||
                                    (node.reach && node.reach->isFetchFailing());
            if (isNewer && hasStopped) {
                evidence.registrySuccessors[member] = next.name();
            }
        } else if (node.status.isRegistered()) {
            evidence.registrySuccessors[member] = std::nullopt;
        }
    }
}

/// The rows of the earlier processes are removed, so their exits count for the current one.
void addCrashSymptoms(const Observations& observed, Evidence& evidence) {
    for (const auto& [node, exits] : observed.previous.earlierCrashes) {
        for (std::size_t i = 0; exits.size() >= kCrashLoopExits && i < exits.size(); ++i) {
            evidence.symptoms.push_back(
                {Fact::Restarted,
                 node,
                 {},
                 phrase(
                     "{0} exited without leaving at {1}", stripRandomSuffix(node),
                     base::formatTime(observed.store.toWallTime(exits[i]), base::TimeStyle::Utc)),
                 exits[i]});
        }
    }
}

/// dskit probes so slowly that an isolated node lists its peers as alive for minutes. Its copy of
/// the rings shows the isolation sooner, because no other heartbeat advances in it.
void addIsolationFacts(const RingStatus& ring, Evidence& evidence) {
    using enum Fact;
    for (auto& [member, node] : evidence.nodes) {
        if (!node.facts.has(Answers) ||
            !node.facts.hasAny({ReportedSuspect, ReportedDead, Missing})) {
            continue;
        }
        std::size_t peers = 0;
        std::size_t outdated = 0;
        for (const RingRow& row : ring.rows) {
            if (row.isHealthy && row.node != node.name()) {
                ++peers;
                if (std::ranges::count(row.outdatedCopies, node.name()) > 0) {
                    ++outdated;
                }
            }
        }
        node.facts.add(CutOffFromPeers,
                       peers > 1 && outdated == peers &&
                           !evidence.cluster.hasAny({GroupsCutOff, GroupsDisjoint}));
    }
}

/// An instance that gossip has lost may still run, so its host is polled at the gossip port.
void requestOrphanPolls(const Observations& observed, const RingTracker& tracker,
                        Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    if (snapshot.responderCount() == 0) {
        return;
    }
    // Peers supply the addresses, so a ring must not be able to start a network scan.
    constexpr std::size_t kMaxPolls = 64;
    std::set<std::string_view> polled;
    const MemberStatus* sample = findStatus(snapshot, snapshot.responderName(0));
    const std::uint16_t port = (sample ? sample->address() : snapshot.view(0).address).port;
    for (const auto& [key, ring] : tracker.rings()) {
        for (const auto& [id, instance] : ring.instances) {
            const auto address = base::Endpoint::parse(instance.entry.address);
            if (!address || instance.hasLeft()) {
                continue;
            }
            const bool hasKnownNode = instance.liveAddress || findStatus(snapshot, instance.node);
            if (!hasKnownNode && polled.size() < kMaxPolls && !polled.contains(id)) {
                polled.insert(id);
                evidence.probeRequests.push_back({Probe::AddressPoll, id, {address->ip, port}});
            }
        }
    }
}

}  // namespace

void DskitTracker::collectEvidence(const Observations& observed, Evidence& evidence) const {
    if (rings().empty()) {
        return;
    }
    addRegistrySuccessors(observed, evidence);
    addCrashSymptoms(observed, evidence);
    addIsolationFacts(rings().front(), evidence);
    requestOrphanPolls(observed, m_tracker, evidence);
}

}  // namespace swimscope::products
