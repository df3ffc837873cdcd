#include <algorithm>
#include <map>
#include <set>

#include "engine/common/base/format.h"
#include "engine/common/base/text_list.h"
#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

namespace {

/// Returns the IDs of the partitions that `node` owns, separated by commas.
std::string formatOwnedPartitions(const RuleContext& context, std::string_view node) {
    std::string ids;
    for (const PartitionRing& ring : findDskit(context).partitionRings()) {
        for (const RingPartition& partition : ring.partitions) {
            if (std::ranges::count(partition.owners, node, &PartitionOwner::node) > 0) {
                base::appendItem(ids, ",", std::to_string(partition.id));
            }
        }
    }
    return ids;
}

/// Why an instance serves no requests.
enum class RingFault : std::uint8_t {
    None,
    Down,
    HeartbeatStopped,
    NotActive,
    /// The process runs and serves requests, but its gossip port accepts no connection.
    GossipBlocked,
    /// The instance has been LEAVING since before monitoring began, but is not known to be stuck.
    Leaving
};

/// An instance and the ring that it is in.
struct RingEntry {
    const RingStatus& ring;
    const RingRow& row;
    const RingTracker::Instance& instance;
    RingFault fault;
};

/// Returns the time that the instance has spent in its state, as far as it was observed.
///
/// An ingester that receives writes is JOINING only before its first time as ACTIVE (dskit,
/// ring/lifecycler.go), so its registration dates that state. A restart keeps the registration, but
/// makes a store-gateway JOINING and an ingester of Cortex PENDING again.
base::Duration measureTimeInState(const RuleContext& context, const RingStatus& ring,
                                  const RingTracker::Instance& instance) {
    const RingInstance& entry = instance.entry;
    const bool isFirstJoin = entry.state == "JOINING" && findDskit(context).receivesWrites(ring);
    if (isFirstJoin && instance.stateSince == instance.knownSince && entry.registered > 0) {
        return std::chrono::seconds(std::int64_t{entry.heartbeat} - entry.registered);
    }
    return context.snapshot.now() - instance.stateSince;
}

/// Returns true if the instance sent a heartbeat after its polls began to fail. The timestamp and
/// the time of receipt must both show that, because gossip is late and clocks differ.
bool hasOutlivedFailure(const RuleContext& context, const RingTracker::Instance& instance) {
    const Reachability* reach = context.snapshot.reachability().find(instance.node);
    if (!reach || !reach->failedSince() || instance.heartbeat != RingTracker::Heartbeat::Current) {
        return false;
    }
    const base::Instant limit = *reach->failedSince() + kMinMoveTime;
    const std::optional<base::WallTime> wallLimit = context.store.findWallTime(limit);
    return instance.heartbeatSince > limit && wallLimit &&
           base::WallTime(std::chrono::seconds(instance.entry.heartbeat)) > *wallLimit;
}

/// With `isEssential`, the ring is unavailable without the instance, so a fault is reported sooner.
RingFault findRingFault(const RuleContext& context, const RingStatus& ring, bool isEssential,
                        const RingTracker::Instance& instance, RecheckRequests& rechecks) {
    using enum Fact;
    const Facts facts = context.factsOf(instance.node);
    const bool hasStopped = instance.heartbeat == RingTracker::Heartbeat::Stopped;
    // Gossip may have lost a running process, so its address is polled before it counts as down.
    const base::Instant pollDue = instance.knownSince + kPollRoundTime;
    if (!instance.liveAddress && context.snapshot.now() < pollDue &&
        !facts.hasAny({Refused, Forwarded})) {
        rechecks.add(pollDue);
        return RingFault::None;
    }
    if (!findStatus(context.snapshot, instance.node)) {
        return RingFault::None;
    }
    if (instance.liveAddress || facts.hasAny({Answers, Unresponsive})) {
        // A new process sends its first heartbeat only after it has replayed its WAL.
        const bool isStarting =
            instance.nodeSince > instance.heartbeatSince &&
            context.snapshot.now() < instance.nodeSince + kRingTransitionTimeout;
        if (isStarting) {
            return RingFault::None;
        }
        if (hasStopped) {
            return RingFault::HeartbeatStopped;
        }
    } else if (hasOutlivedFailure(context, instance)) {
        return RingFault::GossipBlocked;
    } else if (instance.isStale() || isEssential || facts.has(FailureConfirmed)) {
        // A single run waits for the next heartbeat, which would show that the process runs.
        const base::Instant heartbeatDue = instance.knownSince + kPollRoundTime + kHeartbeatSlack;
        if (!hasStopped && context.snapshot.now() < heartbeatDue) {
            rechecks.add(heartbeatDue);
        }
        return RingFault::Down;
    }
    const base::Duration limit = isEssential ? kRingPropagationTime : kRingTransitionTimeout;
    const bool isStuck =
        instance.entry.isInTransition() && measureTimeInState(context, ring, instance) >= limit;
    if (isStuck) {
        return RingFault::NotActive;
    }
    const bool hasUnknownAge =
        instance.entry.state == "LEAVING" && instance.stateSince == instance.knownSince;
    return hasUnknownAge ? RingFault::Leaving : RingFault::None;
}

void describeDownInstance(const RuleContext& context, const RingEntry& entry,
                          FindingBuilder& finding) {
    const std::string& id = entry.row.entry.id;
    const Facts facts = context.factsOf(entry.row.node);
    finding.text(phrase("Instance down: {0} ({1})", id, entry.ring.summary()));
    if (entry.row.entry.state == "LEAVING") {
        finding.evidence(phrase("The instance was stopped but did not unregister"));
    }
    if (entry.instance.heartbeat == RingTracker::Heartbeat::Future) {
        finding.advice(phrase(
            "Check the process and the host of {0}, and restart it. Its ring entry is dated in "
            "the future, which the finding clock-skew explains.",
            id));
        return;
    }
    if (facts.has(Fact::Forwarded)) {
        finding.text(phrase("Instance lost: {0} ({1})", id, entry.ring.summary()))
            .advice(phrase("Check whether {0} is running, which a port forward cannot show. If it "
                           "runs, restart it so that it rejoins the cluster.",
                           id));
        return;
    }
    finding.advice(
        phrase("Check the process and the host of {0}, and restart it. If it is "
               "permanently gone, select Forget on the page of each ring.",
               id));
}

Phrase describeOwnership(const std::string& id, const std::string& partition) {
    return phrase("{0} owns partition {1}", id, partition);
}

/// `entries` are those of one process, the ingester ring first.
void reportProcess(const RuleContext& context, const std::vector<RingEntry>& entries,
                   Reporter& out) {
    const RingEntry& first = entries.front();
    const RingInstance& entry = first.row.entry;
    FindingBuilder& finding = out.add(first.row.node).culprit(first.row.node);
    if (first.fault == RingFault::Down) {
        describeDownInstance(context, first, finding);
    } else if (first.fault == RingFault::GossipBlocked) {
        finding.text(phrase("Gossip port blocked: {0} (running, but unreachable)", entry.id))
            .evidence(phrase("The heartbeat keeps advancing, so the process is running"))
            .advice(phrase("Check the firewall, network policy and sidecar in front of the gossip "
                           "port of {0}. Do not remove the instance from the ring.",
                           entry.id));
        return;
    } else if (first.fault == RingFault::HeartbeatStopped) {
        finding.text(phrase("Heartbeat stopped: {0} ({1})", entry.id, first.ring.summary()))
            .advice(phrase("Check the log, the load and the clock of {0}. Do not remove the "
                           "instance from the ring, because its process is running.",
                           entry.id))
            .since(first.instance.heartbeatSince);
    } else {
        finding
            .advice(phrase("Check the log of {0} for a startup or shutdown that does not finish.",
                           entry.id))
            .since(first.instance.stateSince);
        if (first.fault == RingFault::Leaving) {
            finding.text(phrase("Instance is LEAVING: {0} ({1})", entry.id, first.ring.summary()))
                .routineFor(kRingTransitionTimeout);
        } else {
            finding.text(phrase("Instance stuck in {0}: {1} ({2})", entry.state, entry.id,
                                first.ring.summary()));
        }
    }
    if (const std::string owned = formatOwnedPartitions(context, first.row.node); !owned.empty()) {
        finding.evidence(describeOwnership(entry.id, owned));
    } else if (findDskit(context).hasPartitionRing()) {
        finding.evidence(phrase("The instance owns no partition"));
    }
    for (const RingEntry& each : entries) {
        finding.evidence(
            phrase("{0} in {1}: {2}", each.row.state, each.ring.key, each.ring.summary()));
    }
    if (first.fault == RingFault::Down || first.fault == RingFault::HeartbeatStopped) {
        finding.evidence(
            phrase("Last heartbeat: {0}",
                   base::formatTime(base::WallTime(std::chrono::seconds(entry.heartbeat)),
                                    base::TimeStyle::Utc)));
    }
}

/// Reports the owners that are down and in no hash ring. Tempo forgets a dead instance after two
/// minutes, which repairs nothing. `reported` has the nodes that already have a finding.
void reportForgottenOwners(const RuleContext& context, const PartitionRing& ring,
                           std::set<std::string_view>& reported, Reporter& out) {
    for (const RingPartition& partition : ring.partitions) {
        for (const PartitionOwner& owner : partition.owners) {
            const MemberStatus* node = findStatus(context.snapshot, owner.node);
            if (owner.isInRing || !node || !hasOwnerFailed(context, ring, owner, out.rechecks())) {
                continue;
            }
            // An instance also unregisters for a graceful restart.
            const bool isRestarting =
                node->verdict() == Verdict::Left &&
                context.snapshot.now() < node->verdictSince() + kRingTransitionTimeout;
            if (isRestarting || !reported.insert(owner.node).second) {
                continue;
            }
            out.add(owner.node)
                .culprit(owner.node)
                .text(phrase("Partition owner down: {0} (partition {1})", owner.id, partition.id))
                .evidence(describeOwnership(owner.id, std::to_string(partition.id)))
                .evidence(phrase("The instance is in no hash ring, but it is still an owner in {0}",
                                 ring.key))
                .advice(
                    phrase("Restart {0}. If it is permanently gone, remove it as an owner of the "
                           "partition.",
                           owner.id));
        }
    }
}

void reportUnhealthyRings(const RuleContext& context, Reporter& out) {
    if (context.snapshot.responderCount() == 0) {
        return;
    }
    const RingTracker& tracker = findDskit(context).tracker();
    std::map<std::string_view, std::vector<RingEntry>> byNode;
    for (const RingStatus& ring : findDskit(context).rings()) {
        const bool isEssential = mayBeUnavailable(context, ring);
        for (const RingRow& row : ring.rows) {
            const auto& instance = tracker.rings().at(ring.key).instances.at(row.entry.id);
            if (const RingFault fault =
                    findRingFault(context, ring, isEssential, instance, out.rechecks());
                fault != RingFault::None) {
                byNode[row.node].push_back({ring, row, instance, fault});
            } else if (instance.heartbeat == RingTracker::Heartbeat::Undecided) {
                out.rechecks().add(tracker.updatedAt() + kHeartbeatSlack);
                out.request(Probe::Poll, row.node);
            }
        }
    }
    std::set<std::string_view> reported;
    for (const auto& [node, entries] : byNode) {
        reportProcess(context, entries, out);
        reported.insert(node);
    }
    for (const PartitionRing& ring : findDskit(context).partitionRings()) {
        reportForgottenOwners(context, ring, reported, out);
    }
}

}  // namespace

bool hasOwnerFailed(const RuleContext& context, const PartitionRing& ring,
                    const PartitionOwner& owner, RecheckRequests& rechecks) {
    if (owner.isHealthy) {
        return false;
    }
    if (!owner.isInRing) {
        return !isRunningPeer(context.snapshot, owner.node);
    }
    return hasInstanceFailed(context, RingStatus{ring.instanceRing, {}}, owner.id, rechecks);
}

bool hasInstanceFailed(const RuleContext& context, const RingStatus& ring, const std::string& id,
                       RecheckRequests& rechecks) {
    const auto& instance = findDskit(context).tracker().rings().at(ring.key).instances.at(id);
    const RingFault fault = findRingFault(context, ring, /*isEssential=*/true, instance, rechecks);
    return fault != RingFault::None && fault != RingFault::Leaving &&
           fault != RingFault::GossipBlocked;
}

Rule makeRingUnhealthyRule() {
    return {
        .code = "ring-unhealthy",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .precedes = CauseCode::Dead,
        .explains = kNoContactSymptoms | Facts{Fact::Renamed},
        .cluster = {.report = reportUnhealthyRings},
        .groupTitle = base::Template<2>("{0} unhealthy ring instances: {1}"),
        .groupAdvice = base::Template<1>("Check the processes, hosts and network of {0}. Do not "
                                         "remove a running instance from the ring."),
        .probes = {Probe::Poll},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::products
