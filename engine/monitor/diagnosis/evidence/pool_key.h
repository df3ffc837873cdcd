#pragma once

#include <string>

#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

/// Identifies a gossip pool. The groups of different pools are not expected to list each other.
struct GossipPoolKey {
    std::string product;
    bool isServerPool = false;
    std::string site;

    auto operator<=>(const GossipPoolKey&) const = default;
};

/// Returns the pool that a node's name and metadata imply.
inline GossipPoolKey makePoolKey(const Observations& observed, const MemberStatus& status) {
    const app_protocols::MemberRole& role = status.role();
    GossipPoolKey key;
    key.isServerPool = observed.productOf(status).isInServerPool(status.name(), role);
    if (role.isAgent) {
        key.product = role.product;
    }
    if (role.isAgent && !key.isServerPool) {
        key.site = role.site();
    }
    return key;
}

}  // namespace swimscope::diagnosis
