#include "engine/products/dskit/dskit_tracker.h"

#include <algorithm>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/summary/headline.h"
#include "engine/products/dskit/ring_rules.h"
#include "engine/products/future_timestamp.h"

namespace swimscope::products {

namespace {

constexpr std::size_t kMaxSummarizedRings = 12;

/// Returns true if the trackers cannot hold all rings and entries of `state`.
bool exceedsRingLimits(const poller::DecodedState& state) {
    std::size_t records = 0;
    for (const poller::RecordTable& table : state.tables) {
        records += table.records.size();
    }
    return state.tables.size() > kMaxDskitPairs || records > kMaxStateRecords;
}

/// Returns the keys of the values that could not be decoded, sorted.
std::vector<std::string> listUndecodedKeys(const ObservationStore& store) {
    std::set<std::string> keys;
    for (const auto& [observer, parts] : store.appStates.undecodedParts()) {
        for (const poller::UndecodedPart& part : parts) {
            // The products gossip the ID for their usage reports in the same store.
            if (!part.name.empty() && !part.name.ends_with("usagestats_token")) {
                keys.insert(part.name);
            }
        }
    }
    return {keys.begin(), keys.end()};
}

Check checkRings(const DskitTracker& dskit, const ClusterStatus& status,
                 const std::vector<std::string>& undecoded) {
    // The merged ring would count instances that no single group can use.
    if (!status.partitions.empty()) {
        return {Check::Kind::Product, Check::State::Failed,
                phrase("Rings: each of the {0} groups has its own copy", status.partitions.size()),
                "ring"};
    }
    std::vector<Phrase> parts;
    for (const PartitionRing& ring : dskit.partitionRings()) {
        if (parts.size() < kMaxSummarizedRings) {
            parts.push_back(ring.summary());
        }
    }
    const std::span<const RingStatus> rings = dskit.rings();
    for (std::size_t i = 0; i < rings.size() && i <= kMaxSummarizedRings; ++i) {
        if (i == 0 || !rings[i].rows.empty()) {
            parts.push_back(rings[i].summary());
        }
    }
    Phrase text = parts.front();
    for (const Phrase& part : std::span(parts).subspan(1)) {
        text = phrase("{0}; {1}", text, part);
    }
    if (!undecoded.empty()) {
        text = phrase("{0}; not decoded: {1}", text, formatList(undecoded));
    }
    return {Check::Kind::Product, undecoded.empty() ? Check::State::Checked : Check::State::Partial,
            phrase("Rings: {0}", text), "ring"};
}

void describeRingTransition(std::span<const RingStatus> rings, ProductSummary& summary) {
    for (const RingStatus& ring : rings) {
        const auto row = std::ranges::find(ring.rows, false, &RingRow::isHealthy);
        if (row != ring.rows.end()) {
            const bool hasFaultyState =
                row->entry.isInTransition() || row->state != row->entry.state;
            const Phrase reason = hasFaultyState ? phrase("{0} is {1}", row->entry.id, row->state)
                                                 : phrase("no response from {0}", row->entry.id);
            summary.transition = phrase("{0} ({1})", reason, ring.summary());
            summary.transitionNodes = {row->node};
            return;
        }
    }
}

void describePartitionTransition(const PartitionRing& ring, ProductSummary& summary) {
    if (ring.lacksActivePartition()) {
        summary.transition = phrase("no partition is active yet");
    }
    for (const RingPartition& partition : ring.partitions) {
        const auto owner = std::ranges::find(partition.owners, false, &PartitionOwner::isHealthy);
        if (owner != partition.owners.end()) {
            summary.transition = phrase("{0} is not serving partition {1} ({2})", owner->id,
                                        partition.id, ring.summary());
            summary.transitionNodes = {owner->node};
            return;
        }
    }
}

/// Returns the former processes of instances that have restarted or left their rings, once no
/// member list has them.
std::vector<std::string> findFormerProcesses(const ObservationStore& store,
                                             const Conclusions& previous,
                                             const std::set<std::string>& released) {
    std::vector<std::string> gone;
    for (const MemberStatus& member : store.tracker.members()) {
        const std::string name(member.name());
        const auto successor = previous.successors.find(name);
        const bool hasRestarted = successor != previous.successors.end() &&
                                  stripRandomSuffix(successor->second) == stripRandomSuffix(name);
        const auto row = store.matrix.findMember(name);
        const bool isDown = member.verdict() == Verdict::Dead || member.verdict() == Verdict::Left;
        const bool isReaped = isDown && row && store.matrix.tally(*row).listedCount() == 0;
        if (isReaped && (hasRestarted || released.contains(name))) {
            gone.push_back(name);
        }
    }
    return gone;
}

/// Returns true if the first ring receives the writes and has one instance.
bool hasSingleIngester(const DskitTracker& dskit) {
    const auto& rings = dskit.rings();
    return !rings.empty() && dskit.receivesWrites(rings.front()) && rings.front().rows.size() == 1;
}

}  // namespace

void DskitTracker::handleView(const poller::MemberView& view) {
    m_tracker.handleView(view);
    const bool isTruncated = view.state->isTruncated || exceedsRingLimits(*view.state);
    if (!isTruncated && !view.partial) {
        m_completeAt = view.receivedAt;
        m_isAlwaysTruncated = false;
    } else if (isTruncated &&
               (!m_completeAt || view.receivedAt > *m_completeAt + kHeartbeatWatchTime)) {
        m_isAlwaysTruncated = true;
    }
    for (const poller::StateRecord ring : view.state->records(kUndecodedRingTable)) {
        if (m_undecodedRings.size() < kMaxDskitPairs ||
            m_undecodedRings.contains(std::string(ring.key))) {
            m_undecodedRings[std::string(ring.key)] = {ring.value == kPartitionRingCodec,
                                                       view.receivedAt};
        }
    }
    std::erase_if(m_undecodedRings, [&view](const auto& entry) {
        return view.receivedAt > entry.second.listedAt + kHeartbeatWatchTime;
    });
}

InstanceRegistry* DskitTracker::instanceRegistry() {
    return m_tracker.empty() ? nullptr : this;
}

std::span<const RingStatus> DskitTracker::rings() const {
    // Without a ring, updateInstances() is no longer called.
    return m_tracker.rings().empty() ? std::span<const RingStatus>() : m_rings;
}

std::span<const PartitionRing> DskitTracker::partitionRings() const {
    return m_tracker.empty() ? std::span<const PartitionRing>() : m_tracker.partitionRings();
}

bool DskitTracker::hasUndecodedPartitionRing() const {
    return std::ranges::any_of(m_undecodedRings,
                               [](const auto& entry) { return entry.second.isPartitionRing; });
}

bool DskitTracker::hasPartitionRing() const {
    return !partitionRings().empty() || hasUndecodedPartitionRing();
}

bool DskitTracker::receivesWrites(const RingStatus& ring) const {
    const bool ownsPartitions =
        std::ranges::count(partitionRings(), ring.key, &PartitionRing::instanceRing) > 0;
    return ring.isIngesterRing() && !ownsPartitions && !hasUndecodedPartitionRing();
}

bool DskitTracker::isLoki(const ConfiguredAgent& agent) const {
    std::set<std::string_view> products;
    for (const RingStatus& ring : rings()) {
        products.insert(findRingProduct(ring.key));
    }
    products.erase("");
    if (products.empty()) {
        // Tempo and Cortex share the other name of this setting with Loki.
        return agent.replicationSetting == "common.replication_factor";
    }
    return products == std::set{kLoki};
}

InstanceRegistry::RowChanges DskitTracker::updateInstances(base::Instant now,
                                                           const ObservationStore& store,
                                                           const Conclusions& previous) {
    if (store.matrix.responderCount() == 0) {
        m_rings = m_tracker.listRings();
        return {};
    }
    m_tracker.evaluate(RingNodes(store.matrix, store.reachability),
                       store.findWallTime(m_tracker.updatedAt()));
    m_rings = m_tracker.listRings();
    RowChanges rows{{}, findFormerProcesses(store, previous, m_tracker.takeReleasedNodes())};
    for (const auto& [key, ring] : m_tracker.rings()) {
        for (const auto& [id, instance] : ring.instances) {
            // The process may be running, so the result of the poll at its address is awaited.
            if (instance.isOrphan() && (store.reachability.find(instance.node) ||
                                        now >= instance.knownSince + kPollRoundTime)) {
                rows.added.push_back(instance.node);
            }
        }
    }
    for (const PartitionRing& ring : partitionRings()) {
        for (const RingPartition& partition : ring.partitions) {
            for (const PartitionOwner& owner : partition.owners) {
                if (!owner.isInRing && !owner.isHealthy) {
                    rows.added.push_back(owner.node);
                }
            }
        }
    }
    return rows;
}

const app_protocols::Tags& DskitTracker::nodeTags(std::string_view node) const {
    return m_tracker.nodeTags(node);
}

/// Names the node's rings as its role, and its zone as its datacenter.
std::optional<app_protocols::MemberRole> DskitTracker::refineRole(
    std::string_view node, const app_protocols::MemberRole& role) const {
    const app_protocols::Tags& tags = nodeTags(node);
    if (tags.empty()) {
        return std::nullopt;
    }
    app_protocols::MemberRole refined = role;
    refined.role.clear();
    for (const auto& [key, value] : tags) {
        if (key == "partition") {
            continue;
        }
        const RingStatus ring{key, {}};
        const std::string separator = refined.role.empty() ? "" : ", ";
        if (key == "zone") {
            refined.datacenter = value;
        } else if (ring.isIngesterRing()) {
            refined.role.insert(0, std::string(ring.name()) + separator);
        } else {
            refined.role.append(separator).append(ring.name());
        }
    }
    return refined;
}

bool DskitTracker::isRestartAfterCrash(const MemberStatus& former,
                                       const std::string& successor) const {
    return stripRandomSuffix(former.name()) == stripRandomSuffix(successor) &&
           former.verdict() != Verdict::Left;
}

bool DskitTracker::isInstance(const poller::MemberView& view) const {
    for (const RingStatus& ring : rings()) {
        for (const RingRow& row : ring.rows) {
            const auto address = base::Endpoint::parse(row.entry.address);
            if (address && address->ip == view.address.ip &&
                view.observer.starts_with(row.entry.id)) {
                return true;
            }
        }
    }
    return false;
}

std::set<std::string_view> DskitTracker::listNodesFromOtherClusters() const {
    std::set<std::string_view> nodes;
    for (const auto& [key, ring] : m_tracker.rings()) {
        for (const auto& [id, instance] : ring.instances) {
            if (instance.isFromOtherRing) {
                nodes.insert(instance.node);
            }
        }
    }
    return nodes;
}

/// Adds the ingesters that each group can use.
bool DskitTracker::describeGroups(const std::vector<std::vector<std::string>>& groups,
                                  FindingBuilder& finding) const {
    if (rings().empty() || !rings().front().isIngesterRing()) {
        return false;
    }
    const RingStatus& ring = rings().front();
    const auto& instances = m_tracker.rings().at(ring.key).instances;
    bool wereJoined = false;
    for (const std::vector<std::string>& group : groups) {
        const auto isInGroup = [&group](const std::string& node) {
            return std::ranges::count(group, node) > 0;
        };
        std::size_t usable = 0;
        for (const RingRow& row : ring.rows) {
            if (row.isHealthy && isInGroup(row.node)) {
                ++usable;
                for (const auto& [node, heartbeat] : instances.at(row.entry.id).copies) {
                    if (!isInGroup(node)) {
                        wereJoined = true;
                    }
                }
            }
        }
        finding.evidence(phrase("The group of {0} has {1} of {2} ingesters", formatList(group, 2),
                                usable, ring.rows.size()));
    }
    return wereJoined;
}

void DskitTracker::report(CauseCode rule, const RuleContext& context, Reporter& out) const {
    if (rule == CauseCode::Merged) {
        reportMixedRings(*this, out);
    } else if (rule == CauseCode::BadAdvertiseAddress) {
        reportWrongGossipAddresses(context, *this, out);
    } else if (isClockSkew(rule)) {
        reportRingClocks(context, *this, out);
    } else if (rule == CauseCode::DuplicateId) {
        reportSharedInstanceIds(context, *this, out);
    } else if (rule == CauseCode::StateDiverged && !context.partitions.isPartitioned() &&
               context.evidence.nodesWith({Fact::CutOffFromPeers}).empty()) {
        reportOutdatedRings(*this, out);
    }
}

void DskitTracker::summarize(const ClusterStatus& status, const ObservationStore& store,
                             ProductSummary& summary) const {
    const auto addFailure = [&summary](Phrase text) {
        summary.checks.push_back(
            {Check::Kind::Product, Check::State::Failed, std::move(text), "ring"});
    };
    const bool predictsQuorum = isLoki(store.agent.config);
    const bool isFactorKnown = predictsQuorum && store.agent.config.replicationFactor > 0;
    const bool mayLackIngesters = predictsQuorum && !isFactorKnown && hasSingleIngester(*this);
    if (m_isAlwaysTruncated) {
        addFailure(phrase("Rings: a part of the state is not decoded"));
    } else if (!m_undecodedRings.empty()) {
        std::vector<std::string> keys;
        for (const auto& entry : m_undecodedRings) {
            keys.push_back(entry.first);
        }
        addFailure(plural(keys.size(), "Rings: the ring {0} is not decoded",
                          "Rings: the rings {0} are not decoded", formatList(keys, 2)));
    } else if (mayLackIngesters && countResponses(status).expected > 1) {
        addFailure(
            phrase("Rings: only one ingester, so writes fail unless the replication factor is 1"));
    } else if (!rings().empty() || !partitionRings().empty()) {
        summary.checks.push_back(checkRings(*this, status, listUndecodedKeys(store)));
    }
    if (rings().empty() && partitionRings().empty()) {
        return;
    }
    summary.checks.push_back(
        {Check::Kind::Product, Check::State::NotChecked,
         isFactorKnown
             ? phrase("Writes not tested: gossip does not show the heartbeat timeout or the state "
                      "of the gRPC ports")
             : phrase(
                   "Writes not tested: gossip does not show the replication factor, the heartbeat "
                   "timeout or the state of the gRPC ports"),
         "ring-settings"});
    summary.condition =
        partitionRings().empty() ? rings().front().summary() : partitionRings().front().summary();
    for (const PartitionRing& ring : partitionRings()) {
        describePartitionTransition(ring, summary);
    }
    describeRingTransition(rings(), summary);
    StateBuilder merged;
    addMergedRings(rings(), merged);
    addMergedPartitions(partitionRings(), merged);
    summary.mergedState =
        std::make_shared<poller::DecodedState>(merged.finish(getDskitProduct().traits().id));
}

}  // namespace swimscope::products
