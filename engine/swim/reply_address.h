#pragma once

#include <cstdint>

#include "engine/base/address.h"
#include "engine/base/bytes.h"

namespace swimscope::swim {

/// False for addresses that peers made up and no socket can use.
inline bool isSendable(const base::Endpoint& endpoint) {
    return (endpoint.ip.isV4() || endpoint.ip.isV6()) && endpoint.port != 0;
}

/// Where a ping is answered: at the address that it names itself, if a socket can use it; else
/// where the packet came from (protocol.md 4.1).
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
