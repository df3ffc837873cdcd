#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/message_trace.h"

namespace swimscope::sim {

/// Records the state that each node reports for one host (the subject), and the actual status of
/// all hosts. States are looked up in the member lists, because events would miss some changes: a
/// node that never suspected the subject emits no event for its refutation.
class StateRecorder {
public:
    StateRecorder(const Cluster& cluster, HostId subject);

    /// Returns an empty name until the subject has been added to the cluster.
    const std::string& subjectName() const { return m_name; }
    /// Returns the number of recorded changes.
    std::uint64_t revision() const { return m_changes; }
    /// Returns the subject's current entry in the member list of the host `id`.
    TraceStateChange lookUpState(HostId id) const;

    /// Makes the next update() check the member list of `host`.
    void markDirty(HostId host) { m_dirty.push_back(host); }
    /// Checks the dirty hosts, and all hosts once per kCoverageInterval.
    void update();
    void scanAllHosts();
    void discardBefore(base::Instant when);
    /// Sets the state and status changes of `trace` for its window.
    void fillTrace(MessageTrace& trace) const;

private:
    void updateState(HostId host);
    void recordHostStatusChanges();

    const Cluster& m_cluster;
    HostId m_subject;
    std::string m_name;
    std::vector<TraceStateChange> m_stateChanges;
    std::vector<TraceStatusChange> m_statusChanges;
    /// The latest state and status of each host.
    std::vector<TraceStateChange> m_lastStates;
    std::vector<HostStatus> m_lastStatuses;
    std::vector<HostId> m_dirty;
    base::Instant m_nextFullScan{};
    std::uint64_t m_changes = 0;
};

}  // namespace swimscope::sim
