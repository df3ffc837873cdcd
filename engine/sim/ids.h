#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/events/event_record.h"

namespace swimscope::sim {

/// A host of a simulated cluster, counted from 1 in the order in which hosts were added; what its
/// node says is reported under the same number.
using HostId = events::ObserverId;

inline constexpr HostId kNoHost = 0;

/// From here on ids are no hosts of the cluster but outside machines (see Cluster::attach).
inline constexpr HostId kFirstAttachedId = HostId{1} << 30;
inline bool isAttached(HostId id) {
    return id >= kFirstAttachedId;
}
inline std::size_t attachedIndex(HostId id) {
    return id - kFirstAttachedId;
}

/// Host 3 is "n-0003".
inline std::size_t indexOf(HostId host) {
    return host - 1;
}

}  // namespace swimscope::sim
