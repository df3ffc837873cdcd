#include "engine/monitor/poller/fetch/throttle.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

constexpr double kSlowestRate = 0.001;
/// After kSlowdownThreshold consecutive failures, the rate is divided by kSlowdownFactor.
constexpr std::size_t kSlowdownThreshold = 64;
constexpr double kSlowdownFactor = 20;

}  // namespace

Throttle::Throttle(const PollerOptions& options)
    : m_options(options),
      m_burst(std::clamp(options.fetchesPerSecond, 1.0,
                         static_cast<double>(options.maxConcurrentFetches))),
      m_tokens(m_burst) {}

std::optional<base::Instant> Throttle::nextSlotTime(base::Instant now) {
    if (m_active >= std::max<std::size_t>(m_options.maxConcurrentFetches, 1)) {
        return std::nullopt;
    }
    refill(now);
    if (m_tokens >= 1) {
        return now;
    }
    const std::chrono::duration<double> wait((1 - m_tokens) / rate());
    // Round up so that the token is available at the returned time.
    return now + std::chrono::duration_cast<base::Duration>(wait) + base::Duration(1);
}

double Throttle::rate() const {
    const double divisor = m_consecutiveFailures < kSlowdownThreshold ? 1 : kSlowdownFactor;
    return std::max(m_options.fetchesPerSecond / divisor, kSlowestRate);
}

void Throttle::refill(base::Instant now) {
    m_tokens = std::min(m_burst, m_tokens + base::toSeconds(now - m_filledAt) * rate());
    m_filledAt = now;
}

base::Instant Throttle::hostReadyAt(const base::Endpoint& host) const {
    const auto found = m_next.find(host);
    return found == m_next.end() ? base::Instant::min() : found->second;
}

void Throttle::acquire(base::Instant now) {
    refill(now);
    m_tokens = std::max(0.0, m_tokens - 1);
    ++m_active;
}

void Throttle::startCooldown(base::Instant now, const base::Endpoint& host) {
    if (m_next.size() >= kMaxHosts) {
        std::erase_if(m_next, [now](const auto& entry) { return entry.second <= now; });
    }
    m_next[host] = now + m_options.minInterval;
}

}  // namespace swimscope::poller
