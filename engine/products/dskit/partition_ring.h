#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "engine/products/dskit/dskit_codec.h"
#include "engine/products/future_timestamp.h"
#include "engine/products/product_api.h"

/// The partition ring of Tempo 3, and of Mimir and Loki with Kafka. A write goes to an active
/// partition. Which partitions a read needs depends on the product and its settings. Owners have no
/// heartbeat; they are instances of a hash ring.
namespace swimscope::products {

struct PartitionOwner {
    /// The instance ID.
    std::string id;
    /// The name of the node that runs the instance, or the ID if gossip has no such node.
    std::string node = {};
    /// False if the instance has left the hash ring or was forgotten, or that ring is not gossiped.
    bool isInRing = false;
    bool isHealthy = false;
};

struct RingPartition {
    std::int32_t id = 0;
    PartitionState state = PartitionState::Unknown;
    /// Time of the last change of `state` in Unix seconds.
    std::uint32_t since = 0;
    /// Sorted by ID.
    std::vector<PartitionOwner> owners = {};

    bool hasHealthyOwner() const;
};

/// A partition ring, merged from the copies of all polled nodes.
struct PartitionRing {
    std::string key;
    /// Sorted by ID, without the deleted ones.
    std::vector<RingPartition> partitions = {};
    /// The key of the hash ring of the owners. Empty if gossip has no such ring.
    std::string instanceRing = {};

    /// Returns a summary such as "1 of 2 active partitions with a live owner".
    Phrase summary() const;
    /// Returns true if every partition is known to be pending or inactive.
    bool lacksActivePartition() const;
};

/// Merges the copies of the partition rings. The latest change wins, and a deletion wins a tie
/// (dskit, ring/partition_ring_model.go, Merge). A change from the future wins only while the
/// copies keep listing it. Not thread-safe.
class PartitionRingMerger {
public:
    void merge(const poller::DecodedState& state, base::Instant now, const ReferenceClocks& clocks);
    /// Removes the entries that no copy has listed since `time`, such as expired tombstones.
    void removeUnlisted(base::Instant time);
    bool empty() const { return m_rings.empty(); }
    /// Returns the rings, sorted by key. Only the IDs of their owners are set.
    std::vector<PartitionRing> listRings() const;
    /// Returns the partitions and owners with an impossible timestamp, including the deleted ones.
    std::vector<FutureEntry> listFutureEntries(const ReferenceClocks& clocks) const;

private:
    template <typename Entry>
    struct Merged {
        Entry entry;
        std::uint64_t version = 0;
        /// When a copy first and last had this version.
        base::Instant versionSince{};
        base::Instant versionListedAt{};
        base::Instant listedAt{};
    };
    struct Ring {
        std::map<std::string, Merged<PartitionEntry>, std::less<>> partitions;
        std::map<std::string, Merged<OwnerEntry>, std::less<>> owners;
        base::Instant listedAt{};
    };

    std::map<std::string, Ring> m_rings;
    /// Number of rings, partitions and owners. At most kMaxStateRecords.
    std::size_t m_entryCount = 0;
};

/// Convert the merged rings to and from the records of ClusterStatus::mergedState.
void addMergedPartitions(std::span<const PartitionRing> rings, StateBuilder& out);
std::vector<PartitionRing> readMergedPartitions(const poller::DecodedState& state);
StateTable describePartitions(const PartitionRing& ring);

}  // namespace swimscope::products
