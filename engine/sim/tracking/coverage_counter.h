#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/lab_dissemination.h"

namespace swimscope::sim {

/// A state update or user message that spreads through the cluster.
struct TrackedUpdate {
    UpdateKind kind = UpdateKind::Text;
    /// The node that the update is about.
    HostId subject = kNoHost;
    std::string subjectName;
    HostId origin = kNoHost;
    std::uint32_t incarnation = 0;
    /// The user message or the new metadata.
    std::string text;
    base::Instant startedAt{};
};

/// Counts the nodes that have received an update. User messages are counted through node events.
/// State updates are looked up in the member lists instead, because events would miss some
/// receivers: a node that never suspected a member emits no event for that member's refutation.
class CoverageCounter {
public:
    CoverageCounter(const Cluster& cluster, TrackedUpdate tracked);

    void handleEvent(HostId observer, const swim::Event& event);
    /// Makes the next update() check the member list of `host`.
    void markDirty(HostId host);
    /// Makes the next update() check all hosts.
    void requestRecount() { m_recount = true; }
    /// Updates the counts. Call this after every simulation event.
    void update();

    /// Returns one sample for each change in the number of informed or running nodes.
    const std::vector<CoverageSample>& samples() const { return m_samples; }
    /// Returns the hosts that had the update at the last count. Safe to call after the cluster is
    /// destroyed.
    std::vector<HostId> informedHosts() const;
    std::uint32_t supersededCount() const { return m_superseded; }

private:
    enum class UpdateStatus : std::uint8_t { Missing, Received, Superseded };

    UpdateStatus lookUpStatus(HostId host) const;
    UpdateStatus classifyEntry(HostId host, swim::State state, std::uint32_t incarnation) const;
    /// Recounts the running and informed hosts from scratch.
    void recount();
    void recordSample();

    const Cluster& m_cluster;
    TrackedUpdate m_update;
    std::vector<UpdateStatus> m_statuses;
    std::vector<HostId> m_dirty;
    std::vector<CoverageSample> m_samples;
    std::uint32_t m_informed = 0;
    std::uint32_t m_members = 0;
    std::uint32_t m_superseded = 0;
    base::Instant m_nextCount{};
    bool m_recount = false;
};

}  // namespace swimscope::sim
