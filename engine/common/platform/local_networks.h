#pragma once

#include <vector>

#include "engine/common/platform/network.h"

namespace swimscope::platform {

/// An address of this host, and the subnet of its interface.
struct LocalNetwork {
    enum class Kind : std::uint8_t {
        /// The subnet can contain other hosts.
        Other,
        /// A bridge whose ports are all veth devices, such as docker0.
        ContainerBridge,
        /// One end of a veth pair. Either the other end is in a container, or this process runs in
        /// a container and the other end is on its host.
        Veth,
    };

    RawAddress address;
    /// Has the same length as `address`.
    RawAddress netmask;
    Kind kind = Kind::Other;
};

/// Returns one entry for each address of each interface that is up, or none on failure. An
/// interface of unknown type has Kind::Other. Sends no packets.
std::vector<LocalNetwork> listLocalNetworks();

}  // namespace swimscope::platform
