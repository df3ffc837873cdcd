#pragma once

#include <cstdint>

#include "engine/base/time.h"
#include "engine/sim/ids.h"

namespace swimscope::sim {

/// The kind of a mark on a run's timeline.
enum class TimelineMarkKind : std::uint8_t {
    /// The host's process started.
    Started,
    Killed,
    /// The host received a leave command.
    Leaving,
    /// Any other fault, such as a pause, resume, delay or cut. The host is kNoHost if several are
    /// affected.
    OtherFault,
    /// A node suspected the host, and no other node reported it as suspect or dead at that time.
    Suspected,
    /// A node was the first to clear its suspicion of the host.
    Refuted,
    /// A node was the first to declare the host dead.
    Died,
    /// A node was the first to mark the host as left.
    Left,
    /// The user dropped or delayed a message.
    Message,
};

struct TimelineMark {
    base::Instant at{};
    /// Number of simulation events processed up to the time of the mark.
    std::uint64_t steps = 0;
    TimelineMarkKind kind = TimelineMarkKind::OtherFault;
    HostId host = kNoHost;
    /// The node that reported the change, or kNoHost for faults and user actions.
    HostId observer = kNoHost;

    bool operator==(const TimelineMark&) const = default;
};

}  // namespace swimscope::sim
