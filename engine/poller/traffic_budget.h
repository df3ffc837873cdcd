#pragma once

#include <algorithm>
#include <cstddef>

#include "engine/base/time.h"

namespace swimscope::poller {

/// The token bucket that limits the bytes that polls and probes send and receive. The balance may
/// become negative, so a response is always read in full and delays the next request instead. The
/// bucket holds at most one second of traffic.
class TrafficBudget {
public:
    /// `bytesPerSecond` must be positive.
    explicit TrafficBudget(double bytesPerSecond) : m_bytesPerSecond(bytesPerSecond) {}

    /// Returns the earliest time at which another request may start.
    base::Instant availableAt() const { return m_availableAt; }
    void charge(base::Instant now, std::size_t bytes) {
        const std::chrono::duration<double> cost(static_cast<double>(bytes) / m_bytesPerSecond);
        m_availableAt = std::max(m_availableAt, now - std::chrono::seconds(1)) +
                        std::chrono::duration_cast<base::Duration>(cost);
    }

private:
    double m_bytesPerSecond;
    base::Instant m_availableAt = base::Instant::min();
};

}  // namespace swimscope::poller
