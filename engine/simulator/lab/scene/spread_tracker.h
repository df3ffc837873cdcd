#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::lab {

bool carriesUpdate(const Packet& packet, const Spread& spread);

/// Measures the spread of the latest update about each node, or of its latest broadcast.
///
/// A membership update starts with the first event that reports a higher incarnation of the node,
/// or a later state at the same incarnation. A node has an update once its member list or its
/// application contains it. The tracker reads both instead of counting events, because a higher
/// incarnation alone and a merged push/pull state cause no event.
class SpreadTracker {
public:
    /// The cluster must outlive the tracker.
    explicit SpreadTracker(const sim::Cluster& cluster) : m_cluster(cluster) {}

    void handleEvent(HostId observer, const swim::Event& event);
    void handleBroadcast(const sim::BroadcastText& broadcast);
    /// Call this after all events of an instant. `packets` are those in flight, including those
    /// that have just arrived.
    void update(std::span<const Packet> packets);

    std::optional<Spread> findSpread(HostId host) const;
    /// Returns the spread without a copy, or null. It has no node count, and includes the receipts
    /// of stopped nodes.
    const Spread* findRawSpread(HostId host) const;

private:
    void handleEntry(const Entry& entry);
    void handleJoin(HostId host, HostId subject, std::uint32_t incarnation);
    bool hasUpdate(HostId host, const Spread& spread) const;
    void countTransmission(const Packet& packet, Spread& spread);
    void addReceipts(HostId host, std::span<const Packet> packets);

    const sim::Cluster& m_cluster;
    std::map<HostId, Spread> m_spreads;
    /// The highest incarnation and state that any node has reported, by subject.
    std::map<HostId, std::pair<std::uint32_t, swim::State>> m_versions;
    /// Entry::suspectedBy of the latest counted update, by sender and subject.
    std::map<std::pair<HostId, HostId>, HostId> m_sentSuspicions;
    /// The hosts whose state may have changed since the last update().
    std::set<HostId> m_changed;
    std::uint64_t m_lastCountedPacket = 0;
};

}  // namespace swimscope::lab
