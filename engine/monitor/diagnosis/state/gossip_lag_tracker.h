#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/view_matrix.h"

namespace swimscope::diagnosis {

/// Detects nodes that learn of updates later than gossip can explain, and so only by push/pull.
/// It follows one missing update per node at a time.
struct GossipLagTracker {
    /// An alive message that a peer has applied and the node has not.
    struct Update {
        std::string member;
        std::uint32_t incarnation = 0;
        /// When the peer's member list showed the update.
        base::Instant knownSince{};
        bool isLate = false;
    };
    struct Lag {
        std::optional<Update> missing;
        /// When the latest updates that arrived late became known, oldest first.
        std::vector<base::Instant> lateUpdates;
        /// When the node's member list first showed the last of them.
        base::Instant lastArrivalAt{};
    };

    /// Compares `view`, which `matrix` has just stored, with the latest view of another node.
    void handleView(const ViewMatrix& matrix, const poller::MemberView& view);

    /// By observer. Observers without a missing or late update are omitted.
    std::map<std::string, Lag> lags;
};

}  // namespace swimscope::diagnosis
