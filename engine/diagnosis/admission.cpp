#include "engine/diagnosis/admission.h"

#include <string>

#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

std::optional<base::Phrase> serverOnlyReason(const std::vector<watch::ViewRow>& members) {
    std::string product;
    for (const watch::ViewRow& member : members) {
        const dialect::MemberRole role = dialect::describeMember(member.identity->meta());
        if (member.state == watch::ReportedState::Alive && role.product != "Swimscope") {
            if (!dialect::isInServerPool(role, member.name())) {
                return std::nullopt;
            }
            product = role.product;
        }
    }
    if (product.empty()) {
        return std::nullopt;
    }
    return product == "Nomad"
               ? base::phrase("These are Nomad's servers, and they admit only servers.")
               : base::phrase("This is Consul's WAN pool: it admits only servers.");
}

}  // namespace swimscope::diagnosis
