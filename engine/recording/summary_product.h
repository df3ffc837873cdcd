#pragma once

#include "engine/apps/member_role.h"
#include "engine/apps/tags.h"
#include "engine/recording/summary.h"

namespace swimscope::recording {

/// Returns true if the cluster runs Consul or Nomad, which use the term "failed" for a dead node.
/// Detects the product from the first tagged node, ignoring Swimscope nodes.
inline bool callsDeadNodesFailed(const Summary& summary) {
    for (const NodeLane& lane : summary.nodes) {
        if (!lane.tags.empty() && !lane.tags.contains(std::string(apps::kSwimscopeTag))) {
            const std::string product = apps::describeMember(apps::encodeTagMap(lane.tags)).product;
            return product == "Consul" || product == "Nomad";
        }
    }
    return false;
}

}  // namespace swimscope::recording
