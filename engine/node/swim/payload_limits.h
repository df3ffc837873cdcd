#pragma once

#include <cstddef>

#include "engine/common/base/result.h"
#include "engine/node/wire/security.h"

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

    /// Returns an error if `size` bytes exceed the limit of a TCP message or of a UDP packet.
    base::Status check(std::size_t size, bool isReliable) const;
    /// Returns an error if `size` bytes exceed the limit of a broadcast.
    base::Status checkBroadcast(std::size_t size) const;

    bool operator==(const PayloadLimits&) const = default;
};

/// Returns the bytes that a gossip packet has for its messages, including their length fields.
/// `udpBufferSize` is Options::udpBufferSize.
std::size_t findPacketCapacity(const wire::Security& security, std::size_t udpBufferSize);
/// Returns the limits of a node with these settings.
PayloadLimits findPayloadLimits(const wire::Security& security, std::size_t udpBufferSize);

}  // namespace swimscope::swim
