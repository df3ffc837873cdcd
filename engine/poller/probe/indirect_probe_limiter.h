#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/poller/options.h"

namespace swimscope::poller {

/// How often members may be asked to ping somebody for us, each and all together. Whoever borrows,
/// for links or for pulses, asks here first. Remembers at most kMaxHosts helpers.
class IndirectProbeLimiter {
public:
    explicit IndirectProbeLimiter(const PollerOptions& options);

    /// Before this nobody may be asked.
    base::Instant globalReadyAt() const { return m_ready; }
    /// When this helper may be asked; `now` or later.
    base::Instant readyAt(base::Instant now, const base::Endpoint& helper) const;
    /// Counts a request that leaves.
    void recordRequest(base::Instant now, const base::Endpoint& helper);
    /// Requests to this helper so far: as many of its pings are not its own.
    std::uint64_t requestCount(const base::Endpoint& helper) const;

private:
    struct Helper {
        base::Instant ready{};
        std::uint64_t requests = 0;
    };

    base::Duration m_globalInterval;
    base::Duration m_helperInterval;
    base::Instant m_ready = base::Instant::min();
    std::map<base::Endpoint, Helper> m_helpers;
};

/// The time between two things that happen `perSecond` times a second; an hour when never.
base::Duration intervalForRate(double perSecond);

}  // namespace swimscope::poller
