#pragma once

#include <cstdint>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"

namespace swimscope::swim {

/// Returns false for an invalid IP address or port 0, which a peer may have sent.
inline bool isSendable(const base::Endpoint& endpoint) {
    return (endpoint.ip.isV4() || endpoint.ip.isV6()) && endpoint.port != 0;
}

/// Returns the address for the reply to a ping (protocol.md 4.1). This is the source address in the
/// message if that address is usable, and the source of the packet otherwise.
inline base::Endpoint replyAddress(base::BytesView sourceAddr, std::uint16_t sourcePort,
                                   const base::Endpoint& packetSource) {
    const auto ip = base::IpAddress::fromBytes(sourceAddr);
    if (!ip || ip->empty() || sourcePort == 0) {
        return packetSource;
    }
    const base::Endpoint declared{ip->unmapped(), sourcePort};
    return isSendable(declared) ? declared : packetSource;
}

}  // namespace swimscope::swim
