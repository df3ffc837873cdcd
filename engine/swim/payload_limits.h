#pragma once

#include <cstddef>

namespace swimscope::swim {

/// Maximum user message size in bytes for each delivery method, given the current keys and label.
struct PayloadLimits {
    /// Limit for a UDP packet that is not fragmented.
    std::size_t bestEffort = 0;
    /// Limit for the largest possible UDP packet.
    std::size_t datagram = 0;
    std::size_t broadcast = 0;
    /// Limit for TCP.
    std::size_t reliable = 0;

    bool operator==(const PayloadLimits&) const = default;
};

}  // namespace swimscope::swim
