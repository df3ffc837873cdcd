#include <algorithm>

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
        finding = finding ? finding : &out.add(ring.key);
        ids.push_back(std::to_string(partition.id));
        std::vector<std::string> owners;
        bool haveAllFailed = true;
        for (const PartitionOwner& owner : partition.owners) {
            owners.push_back(owner.id);
            finding->culprit(owner.node);
            haveAllFailed = haveAllFailed && hasOwnerFailed(context, ring, owner);
        }
        isCertain = isCertain || haveAllFailed;
        finding->evidence(owners.empty() ? phrase("Partition {0} has no owner", partition.id)
                                         : phrase("Owners of partition {0}: {1}", partition.id,
                                                  formatList(owners)));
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

void reportUnavailableRings(const RuleContext& context, Reporter& out) {
    if (context.snapshot.responderCount() == 0) {
        return;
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

Rule makeRingUnavailableRule() {
    return {
        .code = "ring-unavailable",
        .severity = Severity::Critical,
        .kind = RuleKind::Impact,
        .precedes = CauseCode::Dead,
        .cluster = {.report = reportUnavailableRings},
    };
}

}  // namespace swimscope::products
