#pragma once

#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/localized_text.h"

namespace swimscope::net {

struct LookupResult {
    std::vector<base::IpAddress> ips;
    /// Why there are none, in the system's words; may be empty.
    base::LocalizedText reason;
};

/// Asks the system's resolver and waits as long as that takes: seconds, when no server answers.
LookupResult systemLookup(const std::string& host);

}  // namespace swimscope::net
