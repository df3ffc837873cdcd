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
#include "engine/sim/frame/mark.h"
#include "engine/sim/network/packet_pool.h"
#include "engine/sim/tracking/recent_decisions.h"
#include "engine/sim/tracking/state_tally.h"
#include "engine/swim/event.h"

namespace swimscope::sim {

inline constexpr std::size_t kMessageKinds = static_cast<std::size_t>(MessageKind::Opaque) + 1;

/// Datagrams by sim::MessageKind.
struct KindCounts {
    std::array<std::uint64_t, kMessageKinds> sent{};
    std::array<std::uint64_t, kMessageKinds> lost{};

    bool operator==(const KindCounts&) const = default;
};

/// What a person wants to see of a cluster's life: marks on the time line, who believes what, what
/// was sent and lost.
class LabJournal {
public:
    /// The world outlives its notes.
    explicit LabJournal(const LabWorld& world);

    const std::vector<Mark>& marks() const { return m_marks; }
    const StateTally& stateTally() const { return m_stateTally; }
    const KindCounts& counts() const { return m_counts; }
    const RecentDecisions& decisions() const { return m_decisions; }
    /// Of all keys that the cluster began with or was given by faults.
    const KeyNumbers& keys() const { return m_keys; }

    void handleEvent(HostId observer, const swim::Event& event);
    void handleFault(const Fault& fault);
    /// A host has come, ours or a program from outside; whoever runs has yet to hear of it.
    void handleHostStarted(HostId newcomer);
    /// A message was dropped or delayed by hand.
    void markPacketAction() { addMark(MarkKind::Message, kNoHost); }
    void countSent(MessageKind kind) { ++m_counts.sent[static_cast<std::size_t>(kind)]; }
    void countLost(MessageKind kind) { ++m_counts.lost[static_cast<std::size_t>(kind)]; }

private:
    void recordState(HostId observer, const swim::Member& member, swim::State state);
    /// Before the belief is taken in: whether it is the first of its kind.
    void markStateChange(HostId observer, HostId subject, swim::State state);
    void addMark(MarkKind kind, HostId host, HostId observer = kNoHost);

    const LabWorld& m_world;
    std::vector<Mark> m_marks;
    /// Of each host the last mark about what others believe of it.
    std::vector<MarkKind> m_lastStateMark;
    StateTally m_stateTally;
    KindCounts m_counts;
    RecentDecisions m_decisions;
    KeyNumbers m_keys;
};

}  // namespace swimscope::sim
