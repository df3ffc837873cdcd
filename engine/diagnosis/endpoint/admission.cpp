#include "engine/diagnosis/endpoint/admission.h"

#include <string>

#include "engine/apps/member_role.h"
#include "engine/apps/user_state.h"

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

std::optional<base::Phrase> describeJoinHarm(base::BytesView userState) {
    if (!std::holds_alternative<apps::AlertmanagerState>(apps::decodeUserState(userState))) {
        return std::nullopt;
    }
    return base::phrase(
        "Alertmanager counts a joined Swimscope as a replica, which can hide a lost replica from "
        "alerts. After Swimscope leaves, each replica reports a failed peer for 6 hours.");
}

}  // namespace swimscope::diagnosis
