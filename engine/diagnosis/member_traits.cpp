#include "engine/diagnosis/member_traits.h"

#include <algorithm>

#include "engine/base/endpoint_hash.h"

namespace swimscope::diagnosis {

namespace {

std::uint8_t numberOf(std::vector<std::string>& known, std::string_view value) {
    const auto number = std::find(known.begin(), known.end(), value) - known.begin();
    if (number == std::ssize(known) && number < MemberTraits::kMany) {
        known.emplace_back(value);
    }
    return static_cast<std::uint8_t>(number);
}

}  // namespace

bool isPlainName(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char letter) {
        return letter > ' ' && letter < 0x7f && !(letter >= 'A' && letter <= 'Z');
    });
}

MemberTraits TraitsReader::read(const MemberStatus& status) {
    const base::Endpoint address = status.address();
    MemberTraits traits;
    traits.place = static_cast<std::uint32_t>(base::EndpointHash()(address));
    traits.judgement = status.judgement();
    traits.recorded = status.recorded();
    traits.swimscope = status.swimscope();
    traits.came = status.came().has_value();
    traits.undialable = address.ip.empty() || address.ip.isUnspecified();
    traits.loopback = address.ip.isLoopback();
    traits.plainName = isPlainName(status.name());
    traits.hasNodeId = !status.role()->nodeId.empty();
    traits.versions = numberOf(m_versions, base::asText(status.identity()->versionBytes()));
    traits.product = numberOf(m_products, status.role()->product);
    return traits;
}

}  // namespace swimscope::diagnosis
