// Predicts a failed write quorum for Loki, which writes to the replicas of a stream without
// replacing an unhealthy one (pkg/distributor/distributor.go, WriteNoExtend; dskit,
// ring/replication_strategy.go).
#include <algorithm>
#include <set>

#include "engine/monitor/diagnosis/rules/application/outage.h"
#include "engine/products/dskit/ring_rules.h"

namespace swimscope::products {

namespace {

/// Returns the number of replicas that must accept a write.
constexpr std::size_t findWriteQuorum(std::size_t factor) {
    return (factor / 2) + 1;
}

std::size_t findReplicationFactor(const ConfiguredAgent& agent) {
    constexpr std::size_t kDefaultFactor = 3;
    return agent.replicationFactor > 0 ? agent.replicationFactor : kDefaultFactor;
}

Phrase describeReplicationFactor(const ConfiguredAgent& agent) {
    if (agent.replicationFactor == 0) {
        return phrase("A replication factor of 3 is assumed, because gossip does not show it");
    }
    return phrase("The replication factor is {0}, according to {1} in the agent configuration",
                  findReplicationFactor(agent), agent.replicationSetting);
}

/// Returns true if some writes to these ingesters fail. `failed` is a part of `rows`.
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
            !row.isHealthy && hasInstanceFailed(context, ring, row.entry.id, out.rechecks());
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
        finding.advice(adviseRestoringIngesters(nodes));
    } else {
        finding
            .evidence(phrase("The copy of the largest group was used: {0}", formatList(group, 3)))
            .advice(phrase("Check the network between the largest group and {0}. Do not remove a "
                           "running ingester.",
                           formatList(nodes)));
    }
    dateOutage(context.snapshot, nodes, finding);
}

/// Returns true if it has added a finding.
bool reportTooFewIngesters(const ConfiguredAgent& agent, const RingStatus& ring, Reporter& out) {
    const std::size_t count = ring.rows.size();
    if (const std::size_t quorum = findWriteQuorum(agent.replicationFactor); count < quorum) {
        out.add("ingesters")
            .text(phrase("Writes fail: the ring has {0} of the {1} required ingesters", count,
                         quorum))
            .evidence(describeReplicationFactor(agent))
            .advice(
                phrase("Check that the other ingesters are running and have joined, or lower {0}.",
                       agent.replicationSetting));
        return true;
    }
    if (count == 1 && ring.leftCount > 0 && agent.replicationFactor == 0) {
        out.add("ingesters")
            .severity(Severity::Warning)
            .text(phrase("Only one ingester remains: {0}", ring.rows.front().entry.id))
            .evidence(phrase("With a replication factor above 1, writes need two ingesters. Gossip "
                             "does not show the factor."))
            .advice(phrase("Restart the other ingesters, unless the replication factor is 1."));
        return true;
    }
    return false;
}

}  // namespace

bool mayHaveLostLokiQuorum(const RuleContext& context, const RingStatus& ring) {
    const ConfiguredAgent& agent = context.store.agent.config;
    if (!findDskit(context).isLoki(agent)) {
        return false;
    }
    std::vector<const RingRow*> rows;
    std::vector<const RingRow*> unhealthy;
    for (const RingRow& row : ring.rows) {
        rows.push_back(&row);
        if (!row.isHealthy) {
            unhealthy.push_back(&row);
        }
    }
    return hasLostWriteQuorum(rows, unhealthy, findReplicationFactor(agent));
}

void reportLostLokiQuorum(const RuleContext& context, const RingStatus& ring, Reporter& out) {
    const ConfiguredAgent& agent = context.store.agent.config;
    if (!findDskit(context).isLoki(agent)) {
        return;
    }
    const bool hasTooFew = reportTooFewIngesters(agent, ring, out);
    if (!hasTooFew) {
        reportFailingWrites(context, ring, out);
    }
}

}  // namespace swimscope::products
