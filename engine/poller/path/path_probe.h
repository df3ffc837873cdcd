#pragma once

#include <cstdint>
#include <optional>

#include "engine/poller/activity.h"

namespace swimscope::poller {

/// A measurement of the path to one node that consists of several pings.
class PathProbe {
public:
    PathProbe() = default;
    virtual ~PathProbe() = default;
    PathProbe(const PathProbe&) = delete;
    PathProbe& operator=(const PathProbe&) = delete;

    /// Returns true if the reply belongs to this probe.
    virtual bool handleAck(base::Instant now, std::uint32_t seqNo) = 0;
    virtual bool handleNack(std::uint32_t) { return false; }
    /// Sends the next pings, or returns the result. Call it only after deadline(), and not again
    /// once it has returned the result.
    virtual std::optional<PollerEvent> advance(base::Instant now) = 0;
    virtual base::Instant deadline() const = 0;
};

}  // namespace swimscope::poller
