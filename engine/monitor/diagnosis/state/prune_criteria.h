#pragma once

#include <functional>
#include <string_view>

#include "engine/common/base/time.h"

namespace swimscope::diagnosis {

/// Selects the entries that a tracker discards, so that its size does not depend on the number of
/// names that the cluster has ever had. See ObservationStore::pruneDepartedNodes().
struct PruneCriteria {
    /// Returns true if no status needs the entries with this node name or address any longer.
    std::function<bool(std::string_view)> isDeparted;
    /// An entry that was updated at or after this time is kept, because a node can appear in gossip
    /// or as a seed before any member list includes it.
    base::Instant cutoff{};

    bool matches(std::string_view node, base::Instant updatedAt) const {
        return updatedAt < cutoff && isDeparted(node);
    }
};

}  // namespace swimscope::diagnosis
