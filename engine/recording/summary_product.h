#pragma once

#include "engine/apps/member_role.h"
#include "engine/apps/tags.h"
#include "engine/recording/summary.h"

namespace swimscope::recording {

/// Returns true if the summary is of Consul or Nomad, whose CLIs show a dead node as "failed". The
/// first node with tags that is not a Swimscope node determines the product.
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
