#include "engine/diagnosis/rules/lifecycle/removal.h"

#include <algorithm>

namespace swimscope::diagnosis {

bool canAdviseRemoval(const RuleContext& context, std::string_view name) {
    using enum Fact;
    const auto isFailing = [&context](const std::string& server) {
        return context.factsOf(server).hasAny(
            {ReportedSuspect, ReportedDead, Refused, NoRoute, Unresponsive});
    };
    for (const Pool& pool : context.evidence.pools) {
        if (pool.summary.hasServers &&
            (!pool.areServersCounted ||
             context.evidence.cluster.hasAny({QuorumLost, PoolPartitioned}))) {
            return false;
        }
        for (const ServerSet& set : pool.serverSets) {
            const bool mayBeServer =
                std::ranges::count(set.lost, name) + std::ranges::count(set.untagged, name) > 0;
            const bool hasLeader = set.quorum == ServerSet::Quorum::Present &&
                                   set.possibleVoters.empty() && !set.history.leaderlessSince;
            if (mayBeServer && (!hasLeader || std::ranges::any_of(set.alive, isFailing))) {
                return false;
            }
        }
    }
    return true;
}

const Product& findNodeProduct(const RuleContext& context, const MemberStatus& node) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (std::size_t i = 0; node.role()->productId.empty() && i < snapshot.responderCount(); ++i) {
        const MemberStatus* peer = findStatus(snapshot, snapshot.responderName(i));
        if (peer && !peer->role()->productId.empty()) {
            return context.productOf(*peer);
        }
    }
    return context.productOf(node);
}

}  // namespace swimscope::diagnosis
