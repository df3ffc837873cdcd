#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/products/dskit/partition_ring.h"
#include "engine/products/dskit/ring_nodes.h"
#include "engine/products/dskit/ring_status.h"
#include "engine/products/dskit/ring_thresholds.h"
#include "engine/products/future_timestamp.h"

namespace swimscope::products {

/// Merges the copies of dskit's hash rings and rates their instances.
///
/// Terms. Each node returns a *copy* of all rings. A heartbeat *advances* if a later poll returns a
/// newer one. Its *step* is the difference, which is at least the heartbeat period.
///
/// Rules.
///  1. The newest heartbeat wins, and a tombstone wins a tie (dskit, ring/model.go, Merge). The
///     order of the responses of one poll round has no effect. A heartbeat from the future wins
///     only while some copy has it, because dskit replaces such an entry since October 2026.
///  2. No heartbeat period is assumed, because the products use 5 seconds to 2 minutes. The period
///     of a ring is the median step of its instances. Until it is known, an old heartbeat of a
///     running process proves nothing.
///  3. Only a heartbeat that has just advanced is a sample of the instance's clock. Ages and skews
///     refer to the median sample, so a wrong clock on this host has no effect.
///  4. An instance belongs to the node that is named after its ID. The IP address counts only if
///     the cluster does not name its nodes that way or the heartbeat is advancing, because
///     addresses are reused.
///  5. The owners of a partition ring are instances of the hash ring that has most of them. A node
///     stays registered while it owns a partition, even after that ring has forgotten it.
///  6. The cluster's clock is known once a heartbeat advances, or if the median heartbeat agrees
///     with this host. Only then can an instance be rated Future (future_timestamp.h). A known
///     heartbeat period narrows the tolerance.
///
/// Every result is as of the latest response. Not thread-safe.
class RingTracker {
public:
    enum class Heartbeat : std::uint8_t {
        Current,    ///< Recent, or not known to be overdue.
        Undecided,  ///< Old or offset. Further polls show whether it advances.
        Stopped,
        Skewed,  ///< Advancing, but offset from the heartbeats of the other instances.
        Future,  ///< Not known to advance, and dated later than every known clock.
    };
    struct Instance {
        RingInstance entry;
        /// The node that runs the instance, or the instance ID if no node has matched.
        std::string node;
        /// The node's gossip address. Empty unless the node is running.
        std::optional<base::Endpoint> liveAddress;
        Heartbeat heartbeat = Heartbeat::Current;
        /// Age of the last heartbeat, and the offset of the instance's clock from the median. The
        /// age is negative for Heartbeat::Future.
        base::Duration age{};
        base::Duration skew{};
        /// When the instance, its state, its heartbeat and its node were first seen, and when a
        /// response last listed it.
        base::Instant knownSince{};
        base::Instant stateSince{};
        base::Instant heartbeatSince{};
        base::Instant nodeSince{};
        base::Instant listedAt{};
        /// Empty until the heartbeat has advanced.
        std::optional<base::Duration> step;
        /// True if the instance had registered long before it appeared, so it was in another ring.
        bool isFromOtherRing = false;
        /// The heartbeat in each compared copy that has the instance, by node.
        std::map<std::string, std::uint32_t> copies;

        bool hasLeft() const { return entry.state == "LEFT"; }
        /// Returns true for a tombstone that no process needs to replace.
        bool isUnused() const { return hasLeft() && !liveAddress; }
        base::WallTime heartbeatTime() const {
            return base::WallTime(std::chrono::seconds(entry.heartbeat));
        }
        /// Returns true if no process updates the entry.
        bool isStale() const {
            return heartbeat == Heartbeat::Stopped || heartbeat == Heartbeat::Future;
        }
        /// Returns true if the entry is stale and gossip has no running node for it.
        bool isOrphan() const { return isStale() && !liveAddress; }
    };
    struct Ring {
        /// By ID, including the tombstones.
        std::map<std::string, Instance> instances;
        std::optional<base::Duration> period;
        base::Instant listedAt{};
    };

    /// Merges the copy that arrived with `view`.
    void handleView(const poller::MemberView& view);
    /// Assigns the instances to `nodes` and rates them. `wallTime` is updatedAt() by this host's
    /// clock, if it is known.
    void evaluate(const RingNodes& nodes, std::optional<base::WallTime> wallTime);

    /// Returns the rings by key. They have at most kMaxStateRecords instances in total.
    const std::map<std::string, Ring>& rings() const { return m_rings; }
    /// Returns the rings for display, the ingester ring first.
    std::vector<RingStatus> listRings() const;
    /// Returns the partition rings as of the last evaluate(), sorted by key.
    const std::vector<PartitionRing>& partitionRings() const { return m_partitionRings; }
    /// Returns true if neither a hash ring nor a partition ring is known.
    bool empty() const { return m_rings.empty() && m_partitions.empty(); }
    /// Returns the node's state in each ring by key, its "zone" and its "partition". Empty if it is
    /// in no ring.
    const app_protocols::Tags& nodeTags(std::string_view node) const;
    /// Returns the nodes whose copy differs by more than a heartbeat period may explain, while that
    /// period is not known. Another poll decides whether the copy is outdated.
    std::set<std::string> listUndecidedCopies() const;
    /// Returns the entries with an impossible timestamp that no instance is rated Future for.
    std::vector<FutureEntry> listFutureEntries() const;
    /// Returns the clocks as of the last evaluate().
    const ReferenceClocks& clocks() const { return m_clocks; }
    /// Returns the time of the latest response.
    base::Instant updatedAt() const { return m_updatedAt; }
    /// Returns the nodes whose last instance was removed or has moved to another node since the
    /// last call.
    std::set<std::string> takeReleasedNodes() { return std::exchange(m_released, {}); }

private:
    /// The times of the first and the latest response with a node's copy.
    struct Copy {
        base::Instant firstAt{};
        base::Instant receivedAt{};
    };

    void merge(const std::string& sender, const poller::RecordTable& table,
               base::Duration sinceLastResponse);
    /// Returns true if the heartbeat is from the future, and no compared copy has it any longer.
    bool wasFutureEntryDropped(const Instance& instance) const;
    void removeCopy(const std::string& node);
    void assignNodes(const RingNodes& nodes);
    void evaluatePartitions(const RingNodes& nodes);
    std::string findOwnerRing(const PartitionRing& partitions) const;
    std::optional<base::Duration> estimateClockOffset(std::optional<base::WallTime> wallTime) const;
    bool isClusterClockKnown(base::WallTime estimate) const;
    bool hasImpossibleHeartbeat(const Instance& instance) const;
    bool isInFuture(const Ring& ring, const Instance& instance) const;
    Heartbeat classify(const Ring& ring, const Instance& instance) const;
    std::vector<std::string> listOutdatedCopies(const Ring& ring, const Instance& instance) const;

    std::map<std::string, Ring> m_rings;
    std::size_t m_instanceCount = 0;
    PartitionRingMerger m_partitions;
    std::vector<PartitionRing> m_partitionRings;
    /// The most recent copies, by node.
    std::map<std::string, Copy> m_copies;
    std::map<std::string, app_protocols::Tags, std::less<>> m_tags;
    base::Instant m_updatedAt{};
    ReferenceClocks m_clocks;
    std::set<std::string> m_released;
};

/// Merges the rings of `views`, without an analyzer. `wallTime` is the time of
/// the last response.
RingTracker mergeRings(const std::vector<poller::MemberViewRef>& views, base::WallTime wallTime);

}  // namespace swimscope::products
