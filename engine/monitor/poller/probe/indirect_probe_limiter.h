#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/options.h"
#include "engine/monitor/poller/traffic_budget.h"

namespace swimscope::poller {

/// Rate limiter for indirect probe requests, per helper and overall. Shared by connectivity
/// measurement and reverse probes. Tracks at most kMaxHosts helpers.
class IndirectProbeLimiter {
public:
    /// `budget` must outlive the limiter.
    IndirectProbeLimiter(const PollerOptions& options, const TrafficBudget& budget);

    /// Returns the earliest time at which the overall limit and the budget allow another request.
    base::Instant globalReadyAt() const { return std::max(m_ready, m_budget.availableAt()); }
    /// Returns the earliest time, not before `now`, at which a request may be sent to `helper`.
    base::Instant readyAt(base::Instant now, const base::Endpoint& helper) const;
    /// Records that a request was sent to `helper`. The helper's next request may follow after
    /// `interval`, which defaults to the interval for PollerOptions::linksPerHelper.
    void recordRequest(base::Instant now, const base::Endpoint& helper,
                       std::optional<base::Duration> interval = {});
    /// Returns the number of requests sent to `helper`. The helper sends one extra ping per
    /// request, so callers subtract this count to obtain the number of its regular probes.
    std::uint64_t requestCount(const base::Endpoint& helper) const;

private:
    struct Helper {
        base::Instant ready{};
        std::uint64_t requests = 0;
    };

    const TrafficBudget& m_budget;
    base::Duration m_globalInterval;
    base::Duration m_helperInterval;
    base::Instant m_ready = base::Instant::min();
    std::map<base::Endpoint, Helper> m_helpers;
};

/// Returns the interval for a rate of `perSecond` events per second, capped at one hour. A rate of
/// 0 yields one hour.
base::Duration intervalForRate(double perSecond);

}  // namespace swimscope::poller
