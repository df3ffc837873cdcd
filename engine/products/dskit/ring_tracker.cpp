#include "engine/products/dskit/ring_tracker.h"

#include <algorithm>

#include "engine/common/base/text_list.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::products {

namespace {

/// Number of copies that are compared with the merged rings. The polls rotate through the others.
constexpr std::size_t kMaxRingCopies = 16;
/// How long an instance that has left is kept after the last copy has dropped it.
constexpr base::Duration kTombstoneRetention = std::chrono::hours(1);
/// Longest plausible heartbeat period: the timeout that Mimir's Helm chart sets for ingesters.
constexpr base::Duration kMaxHeartbeatPeriod = std::chrono::minutes(10);

/// Returns the instance's clock minus the monotonic clock of this host. The result is too low by
/// the age that the heartbeat had when it was first seen.
base::Duration measureClockOffset(const RingTracker::Instance& instance) {
    return std::chrono::seconds(instance.entry.heartbeat) -
           (instance.heartbeatSince - base::Instant{});
}

/// Returns by how much the heartbeat is ahead of this host's clock, or zero without that clock.
base::Duration measureLeadOverHost(const RingTracker::Instance& instance,
                                   std::optional<base::WallTime> wallTime) {
    const base::WallTime heartbeat = instance.heartbeatTime();
    return heartbeat - wallTime.value_or(heartbeat);
}

/// Returns the time without a heartbeat that the ring's period does not explain.
base::Duration findOverdueAge(const RingTracker::Ring& ring) {
    const base::Duration period =
        std::clamp(ring.period.value_or(base::Duration()), {}, kMaxHeartbeatPeriod);
    return kMissedHeartbeats * period + kHeartbeatSlack;
}

std::optional<base::Duration> findMedianStep(const RingTracker::Ring& ring) {
    std::vector<base::Duration> steps;
    for (const auto& [id, instance] : ring.instances) {
        if (instance.step && !instance.hasLeft()) {
            steps.push_back(*instance.step);
        }
    }
    std::ranges::sort(steps);
    return steps.empty() ? std::nullopt : std::optional(steps[steps.size() / 2]);
}

/// Returns the state that the product's ring page shows with the default heartbeat timeout.
std::string findDisplayedState(const RingTracker::Instance& instance) {
    using enum RingTracker::Heartbeat;
    const bool hasTimedOut = instance.heartbeat == Stopped && instance.age > kRingHeartbeatTimeout;
    const bool isClockTooFarBehind =
        instance.heartbeat == Skewed && instance.skew < -kRingHeartbeatTimeout;
    return hasTimedOut || isClockTooFarBehind ? "UNHEALTHY" : instance.entry.state;
}

bool isInstanceHealthy(const RingTracker::Instance& instance) {
    const bool isSettled = !instance.hasLeft() && !instance.entry.isInTransition();
    return isSettled && instance.liveAddress && findDisplayedState(instance) != "UNHEALTHY";
}

base::Duration measureLag(const RingTracker::Instance& instance, std::uint32_t heartbeat) {
    return std::chrono::seconds(std::int64_t{instance.entry.heartbeat} - heartbeat);
}

}  // namespace

void RingTracker::handleView(const poller::MemberView& view) {
    const base::Duration sinceLastResponse =
        empty() ? base::Duration::max() : view.receivedAt - m_updatedAt;
    m_updatedAt = std::max(m_updatedAt, view.receivedAt);
    const std::string sender = view.hasCompleteState() ? view.observer : "";
    if (!sender.empty()) {
        const auto known = m_copies.find(sender);
        const Copy copy{known == m_copies.end() ? m_updatedAt : known->second.firstAt,
                        view.receivedAt};
        removeCopy(sender);
        if (m_copies.size() >= kMaxRingCopies) {
            const auto receivedAt = [](const auto& entry) { return entry.second.receivedAt; };
            removeCopy(std::string(std::ranges::min_element(m_copies, {}, receivedAt)->first));
        }
        m_copies[sender] = copy;
    }
    for (const poller::RecordTable& table : view.state->tables) {
        if (table.kind == kRingTable &&
            (m_rings.size() < kMaxDskitPairs || m_rings.contains(table.scope))) {
            merge(sender, table, sinceLastResponse);
        }
    }
    if (!view.state->isTruncated) {
        m_partitions.merge(*view.state, m_updatedAt, m_clocks);
    }
    // A node that has just started lacks instances, so one response does not prove a removal.
    if (sinceLastResponse < kHeartbeatWatchTime) {
        m_partitions.removeUnlisted(m_updatedAt - kHeartbeatWatchTime);
    }
    const auto isUnlisted = [&](const auto& entry) {
        return sinceLastResponse < kHeartbeatWatchTime &&
               m_updatedAt > entry.second.listedAt + kHeartbeatWatchTime;
    };
    for (auto& [key, ring] : m_rings) {
        // dskit drops a tombstone after minutes, but the loss of the instance still matters.
        m_instanceCount -= std::erase_if(ring.instances, [&](const auto& entry) {
            return isUnlisted(entry) && (!entry.second.hasLeft() ||
                                         m_updatedAt > entry.second.listedAt + kTombstoneRetention);
        });
    }
    std::erase_if(m_rings, [&](const auto& entry) {
        return entry.second.instances.empty() && isUnlisted(entry);
    });
}

void RingTracker::merge(const std::string& sender, const poller::RecordTable& table,
                        base::Duration sinceLastResponse) {
    std::vector<RingInstance> reported;
    for (const poller::StateRecord record : table.records) {
        reported.push_back(readInstance(record));
    }
    Ring& ring = m_rings[table.scope];
    ring.listedAt = m_updatedAt;
    const auto hasTokens = [](const RingInstance& entry) { return entry.tokenCount > 0; };
    // Ownership depends on the tokens of all instances, so a copy that lacks some overstates it.
    const bool hasAllTokens = std::ranges::count_if(reported, hasTokens) >=
                              std::ranges::count_if(ring.instances, [&](auto& known) {
                                  return hasTokens(known.second.entry);
                              });
    for (const RingInstance& entry : reported) {
        const bool isNew = !ring.instances.contains(entry.id);
        if (isNew && m_instanceCount >= kMaxStateRecords) {
            continue;
        }
        Instance& instance = ring.instances[entry.id];
        instance.listedAt = m_updatedAt;
        if (!sender.empty()) {
            instance.copies[sender] = entry.heartbeat;
        }
        if (isNew) {
            ++m_instanceCount;
            instance.knownSince = m_updatedAt;
            // Both timestamps are from the instance's clock, so clock skew has no effect.
            const std::chrono::seconds age(std::int64_t{entry.heartbeat} - entry.registered);
            instance.isFromOtherRing =
                entry.registered > 0 && age - kRingPropagationTime > sinceLastResponse;
        }
        const auto ownership = isNew || hasAllTokens ? entry.ownership : instance.entry.ownership;
        const std::uint32_t last = instance.entry.heartbeat;
        const bool supersedesEntry =
            entry.heartbeat > last || (entry.heartbeat == last && entry.state == "LEFT");
        const bool replacesFutureEntry = !sender.empty() && wasFutureEntryDropped(instance);
        if (isNew || supersedesEntry || replacesFutureEntry) {
            const bool isTimed = m_updatedAt > instance.knownSince + kHeartbeatSlack;
            if (entry.state != instance.entry.state) {
                instance.stateSince = m_updatedAt;
            } else if (supersedesEntry && isTimed && !instance.hasLeft()) {
                instance.step = std::chrono::seconds(entry.heartbeat - last);
            }
            instance.heartbeatSince = m_updatedAt;
            instance.entry = entry;
        }
        instance.entry.ownership = ownership;
    }
}

bool RingTracker::wasFutureEntryDropped(const Instance& instance) const {
    const auto hasEntry = [&instance](const auto& copy) {
        return copy.second >= instance.entry.heartbeat;
    };
    const bool isMisdated =
        instance.heartbeat == Heartbeat::Future || hasImpossibleHeartbeat(instance);
    return isMisdated && std::ranges::none_of(instance.copies, hasEntry);
}

void RingTracker::removeCopy(const std::string& node) {
    for (auto& [key, ring] : m_rings) {
        for (auto& [id, instance] : ring.instances) {
            instance.copies.erase(node);
        }
    }
    m_copies.erase(node);
}

void RingTracker::evaluate(const RingNodes& nodes, std::optional<base::WallTime> wallTime) {
    for (const auto& [name, copy] : std::map(m_copies)) {
        if (const RingNodes::Node* node = nodes.find(name); !node || !node->isRunning()) {
            removeCopy(name);
        }
    }
    assignNodes(nodes);
    const std::optional<base::Duration> reference = estimateClockOffset(wallTime);
    m_clocks = {m_updatedAt, wallTime};
    if (reference) {
        const base::WallTime estimate(*reference + (m_updatedAt - base::Instant{}));
        if (isClusterClockKnown(estimate)) {
            m_clocks.cluster = estimate;
        }
    }
    const auto earlierTags = std::exchange(m_tags, {});
    for (auto& [key, ring] : m_rings) {
        ring.period = findMedianStep(ring);
        for (auto& [id, instance] : ring.instances) {
            const base::Duration offset = measureClockOffset(instance);
            instance.skew = offset - reference.value_or(offset);
            instance.age = m_updatedAt - instance.heartbeatSince;
            if (!instance.step || instance.skew > -kMinClockSkew) {
                instance.age -= std::min(instance.skew, base::Duration{});
            }
            instance.heartbeat = classify(ring, instance);
            if (instance.heartbeat == Heartbeat::Future) {
                instance.age = -measureLeadOverHost(instance, wallTime);
            }
            if (instance.hasLeft()) {
                continue;
            }
            app_protocols::Tags& tags = m_tags[instance.node];
            tags[key] =
                findDisplayedState(instance) + (instance.entry.readOnly ? ", read-only" : "");
            if (!instance.entry.zone.empty()) {
                tags["zone"] = instance.entry.zone;
            }
        }
    }
    evaluatePartitions(nodes);
    for (const auto& [node, tags] : earlierTags) {
        if (!m_tags.contains(node)) {
            m_released.insert(node);
        }
    }
}

/// Returns the key of the hash ring that has most owners, or an empty string if none has any.
std::string RingTracker::findOwnerRing(const PartitionRing& partitions) const {
    // All components of a monolithic process have the same ID, so the ingester ring wins a tie.
    std::pair<std::size_t, bool> bestRank{0, true};
    std::string best;
    for (const auto& [key, ring] : m_rings) {
        std::pair<std::size_t, bool> rank{0, RingStatus{key, {}}.isIngesterRing()};
        for (const RingPartition& partition : partitions.partitions) {
            for (const PartitionOwner& owner : partition.owners) {
                rank.first += ring.instances.count(owner.id);
            }
        }
        if (rank > bestRank) {
            bestRank = rank;
            best = key;
        }
    }
    return best;
}

void RingTracker::evaluatePartitions(const RingNodes& nodes) {
    m_partitionRings = m_partitions.listRings();
    for (PartitionRing& ring : m_partitionRings) {
        ring.instanceRing = findOwnerRing(ring);
        const auto hashRing = m_rings.find(ring.instanceRing);
        for (RingPartition& partition : ring.partitions) {
            for (PartitionOwner& owner : partition.owners) {
                const RingNodes::Node* node = nodes.findInstance(owner.id, {});
                owner.node = node ? node->name : owner.id;
                if (hashRing == m_rings.end()) {
                    // The hash ring may be stored in Consul or etcd.
                    owner.isHealthy = node && node->isRunning();
                } else if (const auto found = hashRing->second.instances.find(owner.id);
                           found != hashRing->second.instances.end()) {
                    const Instance& instance = found->second;
                    owner.node = instance.node;
                    owner.isInRing = !instance.hasLeft();
                    owner.isHealthy = isInstanceHealthy(instance);
                }
                std::string& owned = m_tags[owner.node]["partition"];
                base::appendItem(owned, ",", std::to_string(partition.id));
            }
        }
    }
}

void RingTracker::assignNodes(const RingNodes& nodes) {
    std::set<std::string_view> namedIds;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [id, instance] : ring.instances) {
            if (nodes.findInstance(id, {})) {
                namedIds.insert(id);
            }
        }
    }
    const auto findByAddress = [&](const Ring& ring, const Instance& instance) {
        const RingNodes::Node* known = nodes.find(instance.node);
        const bool isAdvancing =
            instance.step && m_updatedAt <= instance.heartbeatSince + findOverdueAge(ring);
        const bool isRunning = known && known->isRunning();
        const bool canMatchByAddress = isAdvancing || (namedIds.empty() && !known);
        if (isRunning || !canMatchByAddress) {
            return known;
        }
        for (const RingNodes::Node* node : nodes.findRunningAt(instance.entry.address)) {
            if (!ring.instances.contains(std::string(stripRandomSuffix(node->name)))) {
                return node;
            }
        }
        return known;
    };
    for (auto& [key, ring] : m_rings) {
        for (auto& [id, instance] : ring.instances) {
            const RingNodes::Node* node = nodes.findInstance(id, instance.node);
            if (!node) {
                node = findByAddress(ring, instance);
            }
            const std::string& name = node ? node->name : id;
            if (!instance.node.empty() && instance.node != name) {
                instance.nodeSince = m_updatedAt;
            }
            instance.node = name;
            instance.liveAddress =
                node && node->isRunning() ? std::optional(node->address) : std::nullopt;
        }
    }
}

/// Returns the cluster's clock minus the monotonic clock of this host.
std::optional<base::Duration> RingTracker::estimateClockOffset(
    std::optional<base::WallTime> wallTime) const {
    std::optional<base::Duration> local;
    if (wallTime) {
        local = wallTime->time_since_epoch() - (m_updatedAt - base::Instant{});
    }
    std::vector<base::Duration> samples;
    std::vector<base::Duration> lowerBounds;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [id, instance] : ring.instances) {
            if (!instance.liveAddress || instance.hasLeft()) {
                continue;
            }
            if (instance.step) {
                samples.push_back(measureClockOffset(instance));
            } else {
                lowerBounds.push_back(measureClockOffset(instance));
            }
        }
    }
    std::vector<base::Duration>& offsets = samples.empty() ? lowerBounds : samples;
    if (offsets.empty()) {
        return local;
    }
    std::ranges::sort(offsets);
    const base::Duration lower = offsets[(offsets.size() - 1) / 2];
    const base::Duration upper = offsets[offsets.size() / 2];
    const base::Duration median = local && *local - lower < upper - *local ? lower : upper;
    // The clock of this host is more precise, provided that it agrees with the cluster.
    const base::Duration tolerance = samples.empty() ? kMaxHeartbeatPeriod : kMinClockSkew / 3;
    return local && *local >= median && *local - median <= tolerance ? *local : median;
}

bool RingTracker::isClusterClockKnown(base::WallTime estimate) const {
    const bool agreesWithHost =
        m_clocks.host && std::chrono::abs(estimate - *m_clocks.host) <= kMaxHeartbeatPeriod;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [id, instance] : ring.instances) {
            const bool isRunning = instance.liveAddress && !instance.hasLeft();
            if (isRunning && (instance.step || agreesWithHost)) {
                return true;
            }
        }
    }
    return false;
}

bool RingTracker::hasImpossibleHeartbeat(const Instance& instance) const {
    return !instance.isUnused() &&
           m_clocks.isImpossible(instance.heartbeatTime(), instance.heartbeatSince);
}

std::vector<FutureEntry> RingTracker::listFutureEntries() const {
    std::vector<FutureEntry> heartbeats;
    bool isAwaitingHeartbeat = false;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [id, instance] : ring.instances) {
            if (m_clocks.cluster || !hasImpossibleHeartbeat(instance)) {
                continue;
            }
            if (m_updatedAt < instance.heartbeatSince + kHeartbeatWatchTime) {
                isAwaitingHeartbeat = true;
            } else {
                heartbeats.push_back(
                    {phrase("instance {0} in {1}", id, key), instance.heartbeatTime()});
            }
        }
    }
    // The first heartbeat that advances would show the cluster's clock.
    if (isAwaitingHeartbeat && heartbeats.empty()) {
        return {};
    }
    std::vector<FutureEntry> entries = m_partitions.listFutureEntries(m_clocks);
    entries.insert(entries.end(), heartbeats.begin(), heartbeats.end());
    return entries;
}

bool RingTracker::isInFuture(const Ring& ring, const Instance& instance) const {
    const base::Duration overdue = findOverdueAge(ring);
    const base::Duration unchanged = m_updatedAt - instance.heartbeatSince;
    const bool isAdvancing = instance.step && unchanged <= overdue;
    if (isAdvancing || instance.isUnused() || !m_clocks.cluster) {
        return false;
    }
    if (!ring.period) {
        return hasImpossibleHeartbeat(instance);
    }
    const base::Duration lead =
        std::min(measureLeadOverHost(instance, m_clocks.host), instance.skew - unchanged);
    // The entry stays frozen until the first heartbeat after its date.
    const bool wasFrozen =
        instance.heartbeat == Heartbeat::Future && unchanged > kHeartbeatWatchTime;
    return lead > (wasFrozen ? -overdue : std::max(kMinClockSkew, overdue));
}

RingTracker::Heartbeat RingTracker::classify(const Ring& ring, const Instance& instance) const {
    if (isInFuture(ring, instance)) {
        return Heartbeat::Future;
    }
    if (instance.hasLeft()) {
        return Heartbeat::Current;
    }
    const base::Duration overdue = findOverdueAge(ring);
    const base::Duration unchanged = m_updatedAt - instance.heartbeatSince;
    if (!instance.liveAddress) {
        const base::Duration timeout =
            instance.entry.isInTransition() ? kRingHeartbeatTimeout : kRingOrphanTimeout;
        return instance.age > std::max(timeout, overdue) ? Heartbeat::Stopped : Heartbeat::Current;
    }
    const bool isOffset = std::chrono::abs(instance.skew) >= std::max(kMinClockSkew, overdue);
    if (instance.step && isOffset && unchanged <= overdue) {
        return Heartbeat::Skewed;
    }
    if (ring.period && unchanged > overdue &&
        instance.age > std::max(kRingHeartbeatTimeout, overdue)) {
        return Heartbeat::Stopped;
    }
    const bool mayBeFrozen = !m_clocks.cluster && hasImpossibleHeartbeat(instance);
    const bool isUnusual = isOffset || mayBeFrozen;
    return isUnusual && unchanged < kHeartbeatWatchTime ? Heartbeat::Undecided : Heartbeat::Current;
}

std::vector<std::string> RingTracker::listOutdatedCopies(const Ring& ring,
                                                         const Instance& instance) const {
    // A copy that has rejected a heartbeat from the future is not behind.
    if (instance.heartbeat == Heartbeat::Future) {
        return {};
    }
    std::vector<std::string> nodes;
    for (const auto& [node, copy] : m_copies) {
        const auto heartbeat = instance.copies.find(node);
        const base::Duration sinceHeartbeat = copy.receivedAt - instance.heartbeatSince;
        bool isOutdated = false;
        if (heartbeat == instance.copies.end()) {
            isOutdated = instance.liveAddress &&
                         copy.receivedAt >
                             std::max(instance.knownSince, copy.firstAt) + kRingPropagationTime;
        } else if (const auto lag = measureLag(instance, heartbeat->second); lag > kMinRingLag) {
            // A copy that lacks only the latest heartbeat may be about to receive it.
            const bool exceedsInterval = instance.step && lag > *instance.step;
            const bool lacksSeveral =
                exceedsInterval && instance.stateSince < instance.heartbeatSince &&
                lag + sinceHeartbeat > std::max(kMinRingLag, findOverdueAge(ring));
            isOutdated =
                (lacksSeveral && copy.receivedAt > instance.nodeSince + kRingPropagationTime) ||
                sinceHeartbeat > kRingPropagationTime;
        }
        if (isOutdated) {
            nodes.push_back(node);
        }
    }
    return nodes;
}

std::set<std::string> RingTracker::listUndecidedCopies() const {
    std::set<std::string> nodes;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [id, instance] : ring.instances) {
            if (instance.step || instance.hasLeft() ||
                m_updatedAt > instance.heartbeatSince + kRingPropagationTime) {
                continue;
            }
            for (const auto& [node, heartbeat] : instance.copies) {
                if (measureLag(instance, heartbeat) > kMinRingLag) {
                    nodes.insert(node);
                }
            }
        }
    }
    return nodes;
}

std::vector<RingStatus> RingTracker::listRings() const {
    std::vector<RingStatus> all;
    for (const auto& [key, ring] : m_rings) {
        RingStatus& status = all.emplace_back(RingStatus{key, {}});
        for (const auto& [id, instance] : ring.instances) {
            if (instance.hasLeft()) {
                ++status.leftCount;
                continue;
            }
            status.rows.push_back({instance.entry, instance.node, findDisplayedState(instance),
                                   instance.age, isInstanceHealthy(instance),
                                   listOutdatedCopies(ring, instance)});
        }
    }
    std::ranges::stable_sort(all, std::greater(), &RingStatus::isIngesterRing);
    return all;
}

const app_protocols::Tags& RingTracker::nodeTags(std::string_view node) const {
    static const app_protocols::Tags kNone;
    const auto found = m_tags.find(node);
    return found == m_tags.end() ? kNone : found->second;
}

RingTracker mergeRings(const std::vector<poller::MemberViewRef>& views, base::WallTime wallTime) {
    ViewMatrix matrix;
    RingTracker tracker;
    for (const poller::MemberViewRef& view : views) {
        matrix.updateView(view);
        tracker.handleView(*view);
    }
    tracker.evaluate(RingNodes(matrix, {}), wallTime);
    return tracker;
}

}  // namespace swimscope::products
