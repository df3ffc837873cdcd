#pragma once

#include <cstddef>
#include <map>
#include <optional>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/poller/options.h"

namespace swimscope::poller {

/// How gently hosts are asked: so many a second in all, so many at once, and a pause between two
/// visits to one host.
class Throttle {
public:
    explicit Throttle(const PollerOptions& options);

    /// The earliest instant at which one more visit may begin, to anybody; nothing while as many as
    /// allowed go on.
    std::optional<base::Instant> nextSlotTime(base::Instant now);
    /// The earliest instant at which this host may be visited, other hosts aside.
    base::Instant hostReadyAt(const base::Endpoint& host) const;

    /// Takes a slot.
    void acquire(base::Instant now);
    /// Gives it back: the visit is over, or does nothing but wait.
    void release() { m_active -= m_active > 0 ? 1 : 0; }
    /// Somebody has answered; or somebody has not who never did. After many of the latter in a row
    /// the next ones will hardly answer either, and are asked less often.
    void recordSuccess() { m_consecutiveFailures = 0; }
    void recordFailure() { ++m_consecutiveFailures; }
    /// The host is left alone for a while from now on.
    void startCooldown(base::Instant now, const base::Endpoint& host);

    std::size_t active() const { return m_active; }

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
