#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/address.h"

namespace swimscope::net {

/// True for the ranges that are not routed on the internet (RFC 1918, 4193, 6598, link-local).
bool isPrivate(const base::IpAddress& ip);

struct InterfaceAddress {
    base::IpAddress ip;
    /// "eth0".
    std::string interface;
};
/// Of this computer's interfaces that are up, IPv4 first, loopback last.
std::vector<InterfaceAddress> listInterfaceAddresses();

/// The first private one of `interfaces`, else the first public one, else loopback; never one of a
/// link alone. A cluster of one family is not reached from an address of the other.
base::IpAddress pickInterface(const std::vector<base::IpAddress>& interfaces, bool onlyV4,
                              const std::optional<base::IpAddress>& destination);

/// The address of this computer from which packets to `peer` leave, as the kernel's routes say;
/// nothing when there is no way to it. Sends nothing.
std::optional<base::IpAddress> sourceAddressFor(const base::IpAddress& peer);

/// An address of this computer that others can dial, for a program that listens on every one of the
/// family of `bound`: that from which packets to `peer` leave, or to the rest of the world when
/// there is no peer or it is this computer. Without such a route, as pickInterface.
base::IpAddress chooseAdvertiseAddress(const base::IpAddress& bound,
                                       const std::optional<base::IpAddress>& peer);

}  // namespace swimscope::net
