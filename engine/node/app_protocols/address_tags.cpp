#include "engine/node/app_protocols/address_tags.h"

#include <cstdint>

#include "engine/common/base/address.h"

namespace swimscope::app_protocols {

bool isServicePort(std::string_view text) {
    constexpr std::uint16_t kMinServicePort = 80;
    return base::parsePort(text).value_or(0) >= kMinServicePort;
}

bool isAddressTag(std::string_view key, std::string_view value) {
    if (key.contains("addr") || value.contains("://")) {
        return true;
    }
    const base::HostPort parts = base::splitHostPort(value);
    if (parts.port) {
        return isServicePort(*parts.port);
    }
    return base::IpAddress::parse(parts.host).has_value();
}

}  // namespace swimscope::app_protocols
