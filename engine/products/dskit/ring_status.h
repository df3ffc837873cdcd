#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/products/dskit/dskit_codec.h"
#include "engine/products/product_api.h"

namespace swimscope::products {

/// One row of a ring, as on the ring page of Loki, Mimir and Tempo.
struct RingRow {
    /// The entry with the newest heartbeat among all copies of the ring.
    RingInstance entry;
    /// The name of the node that runs the instance, or the instance ID if gossip has no such node.
    std::string node;
    /// `entry.state`, or "UNHEALTHY" if the heartbeat has timed out.
    std::string state;
    /// Age of the heartbeat at the latest response.
    base::Duration heartbeatAge{};
    /// True if the process runs, and the instance is neither in transition nor UNHEALTHY. A dead
    /// instance stays ACTIVE until its heartbeat times out.
    bool isHealthy = false;
    /// The nodes whose copy of the ring lacks the instance or has an outdated heartbeat, sorted.
    std::vector<std::string> outdatedCopies;

    bool isWritable() const { return isHealthy && !entry.isReadOnly(); }
};

/// A dskit hash ring, merged from the copies of all polled nodes.
struct RingStatus {
    /// For example, "collectors/ring".
    std::string key;
    /// Sorted by instance ID, without the tombstones of instances that left.
    std::vector<RingRow> rows;
    /// Number of those tombstones, which dskit keeps for five minutes by default.
    std::size_t leftCount = 0;

    /// Returns true for the ring that receives the writes.
    bool isIngesterRing() const;
    /// Returns the name of the component, such as "ingester" or "compactor".
    std::string_view name() const;
    std::size_t healthyCount() const;
    /// Returns a summary such as "2 of 3 ingesters healthy, in 2 zones, 1 read-only".
    base::Phrase summary() const;
};

/// Convert the merged rings to and from the records of ClusterStatus::mergedState. The ingester
/// ring is first.
void addMergedRings(std::span<const RingStatus> rings, StateBuilder& out);
std::vector<RingStatus> readMergedRings(const poller::DecodedState& state);
StateTable describeRing(const RingStatus& ring);

}  // namespace swimscope::products
