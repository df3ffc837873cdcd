#include "engine/diagnosis/rules/lifecycle/removal.h"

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

}  // namespace swimscope::diagnosis
