#include "engine/products/raft/raft_product.h"

#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

std::unique_ptr<ProductTracker> RaftProduct::makeServerTracker() const {
    return std::make_unique<SiteTracker>();
}

std::vector<Rule> RaftProduct::makeRules() const {
    std::vector<Rule> rules = SerfProduct::makeRules();
    rules.insert(rules.end(),
                 {makeNoQuorumRule(), makeLeaderUnknownRule(), makeServerLostRule(),
                  makeOutOfRaftRule(), makeBootstrapMismatchRule(), makeDatacenterMismatchRule()});
    return rules;
}

}  // namespace swimscope::products
