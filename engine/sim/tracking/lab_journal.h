#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/sim/cluster/fault.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/frame/lab_keys.h"
#include "engine/sim/frame/timeline_mark.h"
#include "engine/sim/network/packet_pool.h"
#include "engine/sim/tracking/recent_decisions.h"
#include "engine/sim/tracking/state_tally.h"
#include "engine/swim/event.h"

namespace swimscope::sim {

/// Collects the history of a lab for display: timeline marks, reported states and decisions.
class LabJournal {
public:
    /// `world` must outlive this object.
    explicit LabJournal(const LabWorld& world);

    const std::vector<TimelineMark>& marks() const { return m_marks; }
    const StateTally& stateTally() const { return m_stateTally; }
    const RecentDecisions& decisions() const { return m_decisions; }
    /// Returns the numbers (1, 2, ...) that are displayed in place of the gossip encryption keys.
    /// They cover the initial keys and all keys installed later by key rotation.
    const KeyNumbers& keyNumbers() const { return m_keys; }

    void handleEvent(HostId observer, const swim::Event& event);
    void handleFault(const Fault& fault);
    /// Adds a timeline mark for a node that has started. If the node is new to the cluster, also
    /// records that the running nodes do not have it in their member lists yet.
    void handleHostStarted(HostId newcomer);
    /// Adds a mark for a message that the user dropped or delayed.
    void markPacketAction() { addMark(TimelineMarkKind::Message, kNoHost); }

private:
    void recordState(HostId observer, const swim::Member& member, swim::State state);
    /// Adds a timeline mark if `observer` is the first node to report `subject` in this state. Call
    /// this before adding the report to m_stateTally, which must contain only the earlier reports.
    void markStateChange(HostId observer, HostId subject, swim::State state);
    void addMark(TimelineMarkKind kind, HostId host, HostId observer = kNoHost);

    const LabWorld& m_world;
    std::vector<TimelineMark> m_marks;
    /// For each host, the kind of the last mark about its reported state.
    std::vector<TimelineMarkKind> m_lastStateMark;
    StateTally m_stateTally;
    RecentDecisions m_decisions;
    KeyNumbers m_keys;
};

}  // namespace swimscope::sim
