#pragma once

#include <cstddef>
#include <map>
#include <optional>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/options.h"

namespace swimscope::poller {

/// Limits the overall fetch rate, the number of concurrent fetches and the fetch frequency per
/// host.
class Throttle {
public:
    explicit Throttle(const PollerOptions& options);

    /// Returns the earliest time at which another fetch may start, or nullopt while all slots are
    /// in use.
    std::optional<base::Instant> nextSlotTime(base::Instant now);
    /// Returns the earliest time at which `host` may be contacted again, ignoring the global
    /// limits.
    base::Instant hostReadyAt(const base::Endpoint& host) const;

    /// Acquires a slot and consumes one rate token.
    void acquire(base::Instant now);
    /// Releases a slot when a fetch has finished or become idle.
    void release() {
        if (m_active > 0) {
            --m_active;
        }
    }
    /// recordSuccess() records a response. recordFailure() records a failed fetch, and is called
    /// only for a node whose member list the poller does not have, because the node never responded
    /// or its previous fetch failed too. The fetch rate is reduced after many such failures in a
    /// row.
    void recordSuccess() { m_consecutiveFailures = 0; }
    void recordFailure() { ++m_consecutiveFailures; }
    /// Blocks further fetches from `host` for PollerOptions::minInterval.
    void startCooldown(base::Instant now, const base::Endpoint& host);

    std::size_t activeCount() const { return m_active; }

private:
    double rate() const;
    void refill(base::Instant now);

    PollerOptions m_options;
    double m_burst;
    double m_tokens;
    base::Instant m_filledAt{};
    std::size_t m_active = 0;
    std::size_t m_consecutiveFailures = 0;
    std::map<base::Endpoint, base::Instant> m_next;
};

}  // namespace swimscope::poller
