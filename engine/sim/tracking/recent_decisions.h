#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/ids.h"
#include "engine/swim/event.h"

namespace swimscope::sim {

class LabWorld;

/// A protocol event of a node, such as a probe result or a suspicion, with the context needed to
/// explain it to the user.
struct Decision {
    /// Sequence number that orders the stored protocol events of all nodes.
    std::uint64_t number = 0;
    base::Instant at{};
    HostId observer = kNoHost;
    /// Size of the observer's member list.
    std::size_t memberCount = 1;
    swim::Event event;
    /// For a suspicion caused by the observer's own probe, the number of indirect probes it
    /// requested.
    std::optional<std::uint32_t> indirectProbes = std::nullopt;
    /// Up to two hosts that this protocol event is about, other than the node that emitted it.
    /// Unused entries are kNoHost.
    std::array<HostId, 2> subjects{};
};

/// Creates a Decision from an event that a node has just emitted.
Decision makeDecision(const LabWorld& world, HostId observer, const swim::Event& event);

/// Returns the number of indirect probes that preceded the suspicion event `now`, or nullopt if the
/// node's own probe did not cause the suspicion. `before` is the same node's previous protocol
/// event, or null if there is none.
std::optional<std::uint32_t> indirectProbeCount(const Decision* before, const Decision& now);

/// Returns true for frequent events (answered probes and push/pulls). RecentDecisions stores them
/// separately so that they do not evict rare events.
bool isRoutine(const swim::Event& event);
/// Returns true if the event results from a protocol rule. User messages, command results and
/// rejections do not.
bool isDecision(const swim::Event& event);

/// Stores the latest protocol events of every node. The lab can then explain them when the user
/// selects another node or seeks to another time.
class RecentDecisions {
public:
    /// `hosts` is the cluster size. A larger cluster stores fewer protocol events per node, to
    /// limit memory use.
    explicit RecentDecisions(std::size_t hosts);

    /// Assigns a sequence number to a protocol event and stores it. Events that no protocol rule
    /// explains, such as user messages and command results, are ignored.
    void addDecision(Decision decision);
    /// Returns the stored protocol events of one node, or of all nodes for kNoHost, oldest first.
    std::vector<Decision> forObserver(HostId observer) const;

private:
    struct NodeHistory {
        std::deque<Decision> routine;
        std::deque<Decision> rare;
    };

    std::size_t m_maxRoutine;
    std::size_t m_maxRare;
    std::uint64_t m_lastNumber = 0;
    /// Indexed by the observer's host index.
    std::vector<NodeHistory> m_histories;
};

}  // namespace swimscope::sim
