#pragma once

#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/localized_text.h"

namespace swimscope::net {

struct LookupResult {
    std::vector<base::IpAddress> ips;
    /// The system's error message if there are no addresses. May be empty.
    base::LocalizedText reason;
};

/// Resolves a host name with getaddrinfo(). Can block for seconds if no DNS server responds.
LookupResult systemLookup(const std::string& host);

}  // namespace swimscope::net
