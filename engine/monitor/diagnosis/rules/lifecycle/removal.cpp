#include "engine/monitor/diagnosis/rules/lifecycle/removal.h"

namespace swimscope::diagnosis {

bool canAdviseRemoval(const RuleContext& context, std::string_view name) {
    const Facts facts = context.factsOf(name);
    if (facts.has(Fact::RemovalUnsafe)) {
        return false;
    }
    const MemberStatus* node = findStatus(context.snapshot, name);
    return !node || !node->role()->isServer() || facts.has(Fact::LeaderConfirmed);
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

void describeRemovedServer(const NodeEvidence& server, FindingBuilder& finding) {
    finding.sinceVerdict(server.status);
    if (server.status.wasRemoved()) {
        finding.since(*server.status.history()->failedAt)
            .evidence(phrase("{0} failed and is now listed as left", server.name()));
    } else {
        finding.evidence(
            phrase("{0} is listed as left, after a graceful leave or a removal by "
                   "autopilot",
                   server.name()));
    }
    if (const Reachability* reach = server.reach; reach && reach->isFetchFailing()) {
        finding.setStartTimeIfEarlier(*reach->failedSince())
            .evidence(phrase("Cannot poll {0} at {1}: {2}", server.name(),
                             reach->address().toString(), reach->failure()->reason));
    }
}

}  // namespace swimscope::diagnosis
