#include <algorithm>
#include <set>

#include "engine/diagnosis/rules/application/outage.h"
#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

namespace {

/// Returns true if a new partition may still be waiting for its owners, which takes 10 seconds by
/// default.
bool isActivating(const RuleContext& context, const RingPartition& partition) {
    const base::WallTime since{std::chrono::seconds(partition.since)};
    return partition.state == PartitionState::Pending &&
           context.store.toWallTime(context.snapshot.now()) < since + kRingTransitionTimeout;
}

void reportUnwritableRing(const RuleContext& context, const PartitionRing& ring, Reporter& out) {
    const auto count = [&ring](PartitionState state) {
        return std::ranges::count(ring.partitions, state, &RingPartition::state);
    };
    FindingBuilder& finding = out.add(ring.key);
    finding.text(phrase("Writes fail: the partition ring has no active partition"))
        .evidence(phrase("{0} has {1} pending and {2} inactive partitions", ring.key,
                         count(PartitionState::Pending), count(PartitionState::Inactive)))
        .advice(phrase("Check that the owners are running. After a canceled scale-down, set the "
                       "partitions to Active on the page of the partition ring."));
    for (const RingPartition& partition : ring.partitions) {
        if (isActivating(context, partition)) {
            finding.markTentative();
        }
    }
}

void reportUnreadablePartitions(const RuleContext& context, const PartitionRing& ring,
                                Reporter& out) {
    FindingBuilder* finding = nullptr;
    std::vector<std::string> ids;
    bool isCertain = false;
    for (const RingPartition& partition : ring.partitions) {
        if (partition.state != PartitionState::Active || partition.hasHealthyOwner()) {
            continue;
        }
        if (!finding) {
            finding = &out.add(ring.key);
        }
        ids.push_back(std::to_string(partition.id));
        std::vector<std::string> owners;
        for (const PartitionOwner& owner : partition.owners) {
            owners.push_back(owner.id);
            finding->culprit(owner.node);
        }
        const auto hasFailed = [&](const PartitionOwner& owner) {
            return hasOwnerFailed(context, ring, owner, out.rechecks());
        };
        if (std::ranges::all_of(partition.owners, hasFailed)) {
            isCertain = true;
        }
        if (owners.empty()) {
            finding->evidence(phrase("Partition {0} has no owner", partition.id));
        } else {
            finding->evidence(
                phrase("Owners of partition {0}: {1}", partition.id, formatList(owners)));
        }
    }
    if (!finding) {
        return;
    }
    finding
        ->text(plural(ids.size(), "Reads fail: partition {0} has no healthy owner",
                      "Reads fail: partitions {0} have no healthy owner", formatList(ids, 3)))
        .evidence(phrase("Ring {0}: {1}", ring.key, ring.summary()))
        .evidence(phrase("Writes still go to these partitions in Kafka"))
        .advice(phrase("Restart an owner of each partition. Forgetting an instance does not help, "
                       "because the partition stays active."));
    if (!isCertain) {
        finding->markTentative();
    }
}

void reportMissingIngesters(const RuleContext& context, Reporter& out) {
    const std::span<const RingStatus> rings = findDskit(context).rings();
    if (rings.empty() || findDskit(context).hasPartitionRing()) {
        return;
    }
    const RingStatus* ingesters = rings.front().isIngesterRing() ? &rings.front() : nullptr;
    const std::size_t count = ingesters ? ingesters->rows.size() : 0;
    const ConfiguredAgent& agent = context.store.agent.config;
    if (const std::size_t quorum = findWriteQuorum(agent.replicationFactor);
        count > 0 && count < quorum) {
        out.add("ingesters")
            .text(phrase("Writes fail: the ring has {0} of the {1} required ingesters", count,
                         quorum))
            .evidence(describeReplicationFactor(agent))
            .advice(
                phrase("Check that the other ingesters are running and have joined, or lower {0}.",
                       agent.replicationSetting));
        return;
    }
    if (count == 1 && ingesters->leftCount > 0 && agent.replicationFactor == 0) {
        out.add("ingesters")
            .severity(Severity::Warning)
            .text(phrase("Only one ingester remains: {0}", ingesters->rows.front().entry.id))
            .evidence(phrase("With a replication factor above 1, writes need two ingesters. Gossip "
                             "does not show the factor."))
            .advice(phrase("Restart the other ingesters, unless the replication factor is 1."));
        return;
    }
    const bool hasDistributors = std::ranges::count(rings, "distributor", &RingStatus::name) > 0;
    if (ingesters ? !ingesters->rows.empty() : !hasDistributors) {
        return;
    }
    const bool isCertain = ingesters || context.snapshot.memberCount() == 1;
    out.add("ingesters")
        .severity(isCertain ? Severity::Critical : Severity::Warning)
        .text(phrase("No ingester in the ring"))
        .evidence(phrase("Writes fail, unless the ingester ring is stored in Consul or etcd"))
        .advice(phrase("Check that the ingesters are running, and that all components have the "
                       "same join addresses (memberlist.join_members) and cluster label."));
}

/// Returns the nodes of the largest group if the cluster is partitioned, and otherwise none.
std::vector<std::string> listLargestGroup(const RuleContext& context) {
    if (!context.partitions.isPartitioned()) {
        return {};
    }
    return context.snapshot.responderNames(context.partitions.groups().front());
}

/// In a partition, each group has its own copy of the ring. That of the largest group decides.
void reportFailingWrites(const RuleContext& context, const RingStatus& ring, Reporter& out) {
    const auto& instances = findDskit(context).tracker().rings().at(ring.key).instances;
    const std::vector<std::string> group = listLargestGroup(context);
    std::vector<const RingRow*> rows;
    std::vector<const RingRow*> failed;
    for (const RingRow& row : ring.rows) {
        const RingTracker::Instance& instance = instances.at(row.entry.id);
        const auto hasEntry = [&instance](const std::string& node) {
            return instance.copies.contains(node);
        };
        const auto isCurrent = [&](const std::string& node) {
            return hasEntry(node) && std::ranges::count(row.outdatedCopies, node) == 0;
        };
        if (!group.empty() && std::ranges::none_of(group, hasEntry)) {
            continue;
        }
        rows.push_back(&row);
        const bool hasFailed =
            !row.isHealthy && hasInstanceFailed(context, instance, out.rechecks());
        const bool isOutdatedInGroup = !group.empty() && std::ranges::none_of(group, isCurrent);
        if (hasFailed || isOutdatedInGroup) {
            failed.push_back(&row);
        }
    }
    const ConfiguredAgent& agent = context.store.agent.config;
    if (failed.empty() || !hasLostWriteQuorum(rows, failed, findReplicationFactor(agent))) {
        return;
    }
    std::vector<std::string> nodes;
    for (const RingRow* row : failed) {
        nodes.push_back(row->node);
    }
    FindingBuilder& finding = out.add("ingesters").culprits(nodes);
    finding
        .text(plural(failed.size(), "Writes fail: {0} of {1} ingesters is unavailable",
                     "Writes fail: {0} of {1} ingesters are unavailable", failed.size(),
                     rows.size()))
        .evidence(formatLabeledNames(phrase("Unavailable"), nodes))
        .evidence(phrase("Some or all writes lack a quorum"))
        .evidence(describeReplicationFactor(agent));
    if (group.empty()) {
        finding.advice(
            phrase("Restore {0}. Select Forget on the ring page only for an ingester that is "
                   "permanently gone.",
                   formatList(nodes)));
    } else {
        finding
            .evidence(phrase("The copy of the largest group was used: {0}", formatList(group, 3)))
            .advice(phrase("Check the network between the largest group and {0}. Do not remove a "
                           "running ingester.",
                           formatList(nodes)));
    }
    dateOutage(context.snapshot, nodes, finding);
}

void reportUnavailableRings(const RuleContext& context, Reporter& out) {
    if (context.snapshot.responderCount() == 0) {
        return;
    }
    reportMissingIngesters(context, out);
    for (const RingStatus& ring : findDskit(context).rings()) {
        if (ring.isIngesterRing() && !findDskit(context).hasPartitionRing()) {
            reportFailingWrites(context, ring, out);
        }
    }
    for (const PartitionRing& ring : findDskit(context).partitionRings()) {
        if (std::ranges::count(ring.partitions, PartitionState::Active, &RingPartition::state) ==
            0) {
            reportUnwritableRing(context, ring, out);
        } else {
            reportUnreadablePartitions(context, ring, out);
        }
    }
}

}  // namespace

std::size_t findReplicationFactor(const ConfiguredAgent& agent) {
    constexpr std::size_t kUsualFactor = 3;
    return agent.replicationFactor > 0 ? agent.replicationFactor : kUsualFactor;
}

Phrase describeReplicationFactor(const ConfiguredAgent& agent) {
    if (agent.replicationFactor == 0) {
        return phrase("A replication factor of 3 is assumed, because gossip does not show it");
    }
    return phrase("The replication factor is {0}, according to {1} in the agent configuration",
                  findReplicationFactor(agent), agent.replicationSetting);
}

/// The replicas of a write are on different ingesters and, if there are zones, in different zones.
bool hasLostWriteQuorum(std::span<const RingRow* const> rows,
                        std::span<const RingRow* const> failed, std::size_t factor) {
    const std::size_t quorum = findWriteQuorum(factor);
    if (!failed.empty() && rows.size() - failed.size() < quorum) {
        return true;
    }
    std::set<std::string_view> zones;
    for (const RingRow* row : rows) {
        zones.insert(row->entry.zone);
    }
    std::set<std::string_view> failedDomains;
    for (const RingRow* row : failed) {
        failedDomains.insert(row->entry.zone.empty() ? row->entry.id : row->entry.zone);
    }
    return failedDomains.size() > factor - quorum ||
           (zones.size() < factor && 2 * failed.size() >= rows.size());
}

Rule makeRingUnavailableRule() {
    return {
        .code = "ring-unavailable",
        .severity = Severity::Critical,
        .kind = RuleKind::Outage,
        .precedes = CauseCode::Dead,
        .cluster = {.report = reportUnavailableRings},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::products
