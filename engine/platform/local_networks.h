#pragma once

#include <vector>

#include "engine/platform/network.h"

namespace swimscope::platform {

/// An address of this host, and the subnet that its interface leads to.
struct LocalNetwork {
    enum class Kind : std::uint8_t {
        /// The subnet can contain other hosts.
        Other,
        /// A bridge whose ports are all veth devices, such as docker0.
        ContainerBridge,
        /// One end of a veth pair. The other end can be a container, or the bridge of a host in
        /// whose container this process runs.
        Veth,
    };

    RawAddress address;
    /// As long as `address`.
    RawAddress netmask;
    Kind kind = Kind::Other;
};

/// Returns one entry for each address of each interface that is up, or none on failure. An
/// interface of unknown type has Kind::Other. Sends no packets.
std::vector<LocalNetwork> listLocalNetworks();

}  // namespace swimscope::platform
