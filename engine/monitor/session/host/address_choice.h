#pragma once

#include <optional>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/phrase.h"
#include "engine/common/net/local_address.h"

/// The advertise address of the local node, with messages for the user.
namespace swimscope::session {

struct AddressChoice {
    base::Endpoint address;
    /// Set if peers cannot reach the address, or if it is public and the traffic is unencrypted.
    std::optional<base::Phrase> warning;
    /// Set if the address was selected automatically and there were alternatives.
    std::optional<base::Phrase> note;
};

/// Selects the advertise address: the configured address if set, otherwise the bound address. For
/// an unspecified bound address it picks the first private address in `interfaces`, then the first
/// public one, then loopback. IPv4 addresses are returned in 4-byte form. `encrypted` is true if a
/// gossip key is set. If `peer` is on another host, `source`, the source address of the route to
/// it, takes priority. An IPv6 peer requires an IPv6 address, and a peer beyond the local link
/// excludes link-local addresses.
AddressChoice chooseAddress(const base::Endpoint& bound,
                            const std::optional<base::Endpoint>& configured,
                            const std::vector<base::IpAddress>& interfaces, bool encrypted,
                            const std::optional<base::IpAddress>& peer = std::nullopt,
                            const std::optional<base::IpAddress>& source = std::nullopt);

using net::InterfaceAddress;
using net::listInterfaceAddresses;
/// Returns this host's interface addresses without their names. Several components call this every
/// second, so the list is cached until the kernel reports a change.
std::vector<base::IpAddress> interfaceAddresses();

}  // namespace swimscope::session
