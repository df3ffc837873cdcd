#include <algorithm>

#include "engine/monitor/diagnosis/rules/application/outage.h"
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

void reportInactiveRing(const RuleContext& context, const PartitionRing& ring, Reporter& out) {
    const auto count = [&ring](PartitionState state) {
        return std::ranges::count(ring.partitions, state, &RingPartition::state);
    };
    FindingBuilder& finding = out.add(ring.key);
    finding.text(phrase("No active partition in the partition ring"))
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

void reportPartitionsWithoutOwner(const RuleContext& context, const PartitionRing& ring,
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
        ->text(plural(ids.size(), "Active partition without a live owner: {0}",
                      "Active partitions without a live owner: {0}", formatList(ids, 3)))
        .evidence(phrase("Ring {0}: {1}", ring.key, ring.summary()))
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
    const bool hasDistributors = std::ranges::count(rings, "distributor", &RingStatus::name) > 0;
    if (ingesters ? !ingesters->rows.empty() : !hasDistributors) {
        return;
    }
    const bool isCertain = ingesters || context.snapshot.memberCount() == 1;
    out.add("ingesters")
        .severity(isCertain ? Severity::Critical : Severity::Warning)
        .text(phrase("No ingester in the ring"))
        .evidence(ingesters ? phrase("The ring {0} has no instance", ingesters->key)
                            : phrase("Gossip has distributors, but no ingester ring. That ring may "
                                     "be stored in Consul or etcd."))
        .advice(phrase("Check that the ingesters are running, and that all components have the "
                       "same join addresses (memberlist.join_members) and cluster label."));
}

/// Returns true if it has added a finding.
bool reportUnwritableIngesters(const RuleContext& context, const RingStatus& ring, Reporter& out) {
    if (std::ranges::any_of(ring.rows, &RingRow::isWritable)) {
        return false;
    }
    std::vector<std::string> failed;
    std::vector<std::string> readOnly;
    for (const RingRow& row : ring.rows) {
        if (row.entry.isReadOnly()) {
            readOnly.push_back(row.node);
        } else if (hasInstanceFailed(context, ring, row.entry.id, out.rechecks())) {
            failed.push_back(row.node);
        } else {
            return false;
        }
    }
    FindingBuilder& finding = out.add("ingesters");
    finding.text(phrase("No live, writable ingester in the ring"))
        .evidence(phrase("Ring {0}: {1}", ring.key, ring.summary()));
    if (failed.empty()) {
        finding.culprits(readOnly).advice(
            phrase("Check why {0} became read-only. After a canceled scale-down, make them "
                   "writable again.",
                   formatList(readOnly)));
    } else {
        finding.culprits(failed)
            .evidence(formatLabeledNames(phrase("Unavailable"), failed))
            .advice(adviseRestoringIngesters(failed));
        dateOutage(context.snapshot, failed, finding);
    }
    if (!readOnly.empty()) {
        finding.evidence(formatLabeledNames(phrase("Read-only"), readOnly));
    }
    return true;
}

void reportUnavailableRings(const RuleContext& context, Reporter& out) {
    if (context.snapshot.responderCount() == 0) {
        return;
    }
    const DskitTracker& dskit = findDskit(context);
    reportMissingIngesters(context, out);
    for (const RingStatus& ring : dskit.rings()) {
        if (!dskit.receivesWrites(ring) || ring.rows.empty()) {
            continue;
        }
        const bool isUnwritable = reportUnwritableIngesters(context, ring, out);
        if (!isUnwritable) {
            reportLostLokiQuorum(context, ring, out);
        }
    }
    for (const PartitionRing& ring : dskit.partitionRings()) {
        if (ring.lacksActivePartition()) {
            reportInactiveRing(context, ring, out);
        } else {
            reportPartitionsWithoutOwner(context, ring, out);
        }
    }
}

}  // namespace

Phrase adviseRestoringIngesters(const std::vector<std::string>& nodes) {
    return phrase(
        "Restore {0}. Select Forget on the ring page only for an ingester that is "
        "permanently gone.",
        formatList(nodes));
}

bool mayBeUnavailable(const RuleContext& context, const RingStatus& ring) {
    if (!findDskit(context).receivesWrites(ring)) {
        return false;
    }
    return std::ranges::none_of(ring.rows, &RingRow::isWritable) ||
           mayHaveLostLokiQuorum(context, ring);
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
