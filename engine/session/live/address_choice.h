#pragma once

#include <optional>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/phrase.h"
#include "engine/net/local_address.h"

/// Which address peers are told to dial.
namespace swimscope::session {

struct AddressChoice {
    base::Endpoint address;
    /// A sentence worth showing: peers cannot reach it, or strangers can.
    std::optional<base::Phrase> warning;
    /// A sentence about a choice that could have been another one.
    std::optional<base::Phrase> note;
};

/// The configured address if there is one; else the bound one; for an unspecified bound address the
/// first private address of `interfaces`, else the first public one, else loopback. IPv4 always in
/// its 4 byte form. `encrypted`: a gossip key is set. `towards` is a member: unless it is on this
/// computer, the address by which packets leave for it comes before the first private one. Towards
/// IPv6 only IPv6 counts, and beyond this link no address of the link alone.
AddressChoice chooseAddress(const base::Endpoint& bound,
                            const std::optional<base::Endpoint>& configured,
                            const std::vector<base::IpAddress>& interfaces, bool encrypted,
                            const std::optional<base::IpAddress>& peer = std::nullopt);

using net::InterfaceAddress;
using net::listInterfaceAddresses;
/// The same without the names. Several follow the addresses of this computer, each of them every
/// second, so they are only read again when the kernel has told of a change.
std::vector<base::IpAddress> interfaceAddresses();

}  // namespace swimscope::session
