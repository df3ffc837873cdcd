#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/address.h"

namespace swimscope::capture {

/// Detects a capture that has only the traffic of one host.
class CommonHosts {
public:
    void add(const base::IpAddress& from, const base::IpAddress& to);
    /// Returns the address of the only host that is an end of all packets between two hosts.
    std::optional<std::string> findOnlyHost() const;

private:
    /// Unset until a packet has gone from one host to another.
    std::optional<std::vector<base::IpAddress>> m_hosts;
};

}  // namespace swimscope::capture
