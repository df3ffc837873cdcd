#include "engine/diagnosis/state/member_traits.h"

#include <algorithm>

#include "engine/base/endpoint_hash.h"

namespace swimscope::diagnosis {

namespace {

std::uint8_t internId(std::vector<std::string>& known, std::string_view value) {
    const auto number = std::find(known.begin(), known.end(), value) - known.begin();
    if (number == std::ssize(known) && number < MemberTraits::kOverflowId) {
        known.emplace_back(value);
    }
    return static_cast<std::uint8_t>(number);
}

}  // namespace

bool isNormalizedName(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char letter) {
        return letter > ' ' && letter < 0x7f && !(letter >= 'A' && letter <= 'Z');
    });
}

MemberTraits MemberTraitsBuilder::build(const MemberStatus& status) {
    const base::Endpoint address = status.address();
    MemberTraits traits;
    traits.addressHash = static_cast<std::uint32_t>(base::EndpointHash()(address));
    traits.nodeVerdict = status.nodeVerdict();
    traits.wasEverListed = status.wasEverListed();
    traits.isSwimscopeNode = status.isSwimscopeNode();
    traits.isNew = status.joinedAt().has_value();
    traits.undialable = address.ip.empty() || address.ip.isUnspecified();
    traits.loopback = address.ip.isLoopback();
    traits.hasNormalizedName = isNormalizedName(status.name());
    traits.hasNodeId = !status.role()->nodeId.empty();
    traits.versionId = internId(m_versions, base::asText(status.identity()->versionBytes()));
    traits.productId = internId(m_products, status.role()->product);
    return traits;
}

}  // namespace swimscope::diagnosis
