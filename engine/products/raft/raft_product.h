#pragma once

#include "engine/products/serf/serf_product.h"

namespace swimscope::products {

/// The leader announcements in the state of an agent in the pool of one site. The version of a
/// record is the Lamport time, and the value is the server's name.
inline constexpr std::string_view kRaftLeaderTable = "leader";

/// The base of the Serf products whose servers form a Raft cluster in each site. The traits must
/// include ServerTraits.
class RaftProduct : public SerfProduct {
public:
    using SerfProduct::SerfProduct;

    std::unique_ptr<ProductTracker> makeServerTracker() const override;
    std::vector<Rule> makeRules() const override;
};

Rule makeNoQuorumRule();
Rule makeLeaderUnknownRule();
Rule makeServerLostRule();
Rule makeOutOfRaftRule();
Rule makeBootstrapMismatchRule();
Rule makeDatacenterMismatchRule();

}  // namespace swimscope::products
