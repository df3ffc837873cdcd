#pragma once

#include <cstddef>
#include <cstdint>

namespace swimscope::sim {

/// ID of a simulated host, assigned from 1 in the order in which hosts are added.
using HostId = std::uint32_t;

inline constexpr HostId kNoHost = 0;

/// First ID for state machines that are attached to the simulation but are not cluster hosts, such
/// as a poller (see Cluster::attach).
inline constexpr HostId kFirstAttachedId = HostId{1} << 30;
inline bool isAttachedMachine(HostId id) {
    return id >= kFirstAttachedId;
}
inline std::size_t attachedIndex(HostId id) {
    return id - kFirstAttachedId;
}

/// Returns the zero-based index of a host. Host 3 ("n-0003") has index 2.
inline std::size_t indexOf(HostId host) {
    return host - 1;
}

}  // namespace swimscope::sim
