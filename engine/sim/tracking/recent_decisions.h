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

/// Something that a node decided, with what is needed to explain it.
struct Decision {
    /// Counts the decisions of all nodes.
    std::uint64_t number = 0;
    base::Instant at{};
    HostId observer = kNoHost;
    /// Rows of the observer's table.
    std::size_t memberCount = 1;
    swim::Event event;
    /// Of a suspicion to which the observer's own probe led: how many helpers that had asked.
    std::optional<std::uint32_t> helpers = std::nullopt;
    /// Whom it is about besides the observer; kNoHost for nobody else.
    std::array<HostId, 2> subjects{};
};

/// What a node says that it decided just now.
Decision makeDecision(const LabWorld& world, HostId observer, const swim::Event& event);

/// Decision::helpers, known from what the observer decided just before. Null: nothing is known.
std::optional<std::uint32_t> indirectProbeCount(const Decision* before, const Decision& now);

/// What happens every second (answered probes, comparing of tables) has stores of its own, so that
/// it drives nothing else out.
bool isRoutine(const swim::Event& event);
/// Messages, outcomes and refusals are no decisions.
bool isDecision(const swim::Event& event);

/// What each node decided last, so that its reasons are known from any viewpoint and after any
/// jump.
class RecentDecisions {
public:
    /// Of many nodes fewer decisions are kept of each.
    explicit RecentDecisions(std::size_t hosts);

    /// Takes what is a decision, and counts it.
    void keep(Decision decision);
    /// Oldest first; of all nodes for kNoHost.
    std::vector<Decision> forObserver(HostId observer) const;

private:
    struct NodeHistory {
        std::deque<Decision> routine;
        std::deque<Decision> rare;
    };

    std::size_t m_maxRoutine;
    std::size_t m_maxRare;
    std::uint64_t m_lastNumber = 0;
    /// By the index of the observer.
    std::vector<NodeHistory> m_histories;
};

}  // namespace swimscope::sim
