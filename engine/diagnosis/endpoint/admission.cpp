#include "engine/diagnosis/endpoint/admission.h"

#include <string>

#include "engine/apps/member_role.h"

namespace swimscope::diagnosis {

std::optional<base::Phrase> describeJoinRestriction(const std::vector<poller::ViewRow>& members) {
    std::string product;
    for (const poller::ViewRow& member : members) {
        const apps::MemberRole role = apps::describeMember(member.identity->meta());
        if (member.state == wire::NodeState::Alive && role.product != "Swimscope") {
            if (!apps::isInServerPool(role, member.name())) {
                return std::nullopt;
            }
            product = role.product;
        }
    }
    if (product.empty()) {
        return std::nullopt;
    }
    return product == "Nomad"
               ? base::phrase("This is a Nomad server cluster, which only Nomad servers can join.")
               : base::phrase("This is a Consul WAN pool, which only Consul servers can join.");
}

}  // namespace swimscope::diagnosis
