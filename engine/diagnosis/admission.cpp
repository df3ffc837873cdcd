#include "engine/diagnosis/admission.h"

#include <string>

#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

std::optional<base::Sentence> admitsOnlyServers(const std::vector<watch::Row>& members) {
    std::string product;
    for (const watch::Row& member : members) {
        const dialect::MemberRole role = dialect::describeMember(member.identity->meta());
        if (member.belief == watch::Belief::Alive && role.product != "Swimscope") {
            if (!dialect::isOfServerPool(role, member.name())) {
                return std::nullopt;
            }
            product = role.product;
        }
    }
    if (product.empty()) {
        return std::nullopt;
    }
    return product == "Nomad"
               ? base::sentence("These are Nomad's servers, and they admit only servers.")
               : base::sentence("This is Consul's WAN pool: it admits only servers.");
}

}  // namespace swimscope::diagnosis
