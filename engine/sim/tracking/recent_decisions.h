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

/// A protocol decision of a node, with the context needed to explain it.
struct Decision {
    /// Sequence number across the decisions of all nodes.
    std::uint64_t number = 0;
    base::Instant at{};
    HostId observer = kNoHost;
    /// Size of the observer's member list.
    std::size_t memberCount = 1;
    swim::Event event;
    /// For a suspicion caused by the observer's own probe, the number of indirect probes it
    /// requested.
    std::optional<std::uint32_t> indirectProbes = std::nullopt;
    /// Up to two other hosts that the decision concerns. Unused entries are kNoHost.
    std::array<HostId, 2> subjects{};
};

/// Creates a Decision from an event that a node has just emitted.
Decision makeDecision(const LabWorld& world, HostId observer, const swim::Event& event);

/// Derives Decision::helpers from the observer's previous decision. `before` is null if there is
/// none.
std::optional<std::uint32_t> indirectProbeCount(const Decision* before, const Decision& now);

/// Returns true for frequent events (answered probes and push/pulls). They are stored separately so
/// that they do not evict rare ones.
bool isRoutine(const swim::Event& event);
/// Returns false for user messages, command results and rejections.
bool isDecision(const swim::Event& event);

/// Stores the latest decisions of every node, so that they can be explained from any viewpoint and
/// after a seek.
class RecentDecisions {
public:
    /// The more hosts there are, the fewer decisions are stored per node.
    explicit RecentDecisions(std::size_t hosts);

    /// Assigns a sequence number to a decision and stores it. Events that are not decisions are
    /// ignored.
    void keep(Decision decision);
    /// Returns the decisions of one node, or of all nodes for kNoHost, oldest first.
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
