#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/address.h"

namespace swimscope::net {

/// Returns true for addresses that are not routed on the internet (RFC 1918, 4193, 6598 and
/// link-local).
bool isPrivate(const base::IpAddress& ip);

struct InterfaceAddress {
    base::IpAddress ip;
    /// Interface name, such as "eth0".
    std::string interface;
};
/// Returns the addresses of all interfaces that are up, with IPv4 first and loopback last.
std::vector<InterfaceAddress> listInterfaceAddresses();

/// Returns the first private address in `interfaces`, else the first public one, else loopback.
/// Link-local addresses are skipped. IPv6 addresses are skipped if `onlyV4` is set, and IPv4
/// addresses are skipped if `destination` is IPv6.
base::IpAddress pickInterfaceAddress(const std::vector<base::IpAddress>& interfaces, bool onlyV4,
                                     const std::optional<base::IpAddress>& destination);

/// Returns the source address that the kernel would use for `peer`, or nullopt if there is no
/// route. Sends no packets.
std::optional<base::IpAddress> findSourceAddress(const base::IpAddress& peer);

/// Chooses the address to advertise when bound to the wildcard address `bound`. Prefers the source
/// address of the route to `peer`, then that of the default route, and finally falls back to
/// pickInterfaceAddress().
base::IpAddress chooseAdvertiseAddress(const base::IpAddress& bound,
                                       const std::optional<base::IpAddress>& peer);

}  // namespace swimscope::net
