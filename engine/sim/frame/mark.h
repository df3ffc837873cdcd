#pragma once

#include <cstdint>

#include "engine/base/time.h"
#include "engine/sim/ids.h"

namespace swimscope::sim {

/// The kind of a mark on a run's timeline.
enum class MarkKind : std::uint8_t {
    /// The host's process started.
    Started,
    Killed,
    /// The host received a leave command.
    Leaving,
    /// Any other fault, such as a pause, resume, delay or cut. The host is kNoHost if several are
    /// affected.
    OtherFault,
    /// The first suspicion of a host that no node suspected before.
    Suspected,
    /// The first node cleared its suspicion of the host.
    Refuted,
    /// The first node declared the host dead.
    Died,
    /// The first node marked the host as left.
    Left,
    /// The user dropped or delayed a message.
    Message,
};

struct Mark {
    base::Instant at{};
    /// Number of events processed at that time.
    std::uint64_t steps = 0;
    MarkKind kind = MarkKind::OtherFault;
    HostId host = kNoHost;
    /// The node that reported the change, or kNoHost for faults and user actions.
    HostId observer = kNoHost;

    bool operator==(const Mark&) const = default;
};

}  // namespace swimscope::sim
