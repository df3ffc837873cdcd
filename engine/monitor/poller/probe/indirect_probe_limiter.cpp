#include "engine/monitor/poller/probe/indirect_probe_limiter.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

constexpr base::Duration kNever = std::chrono::hours(1);

}  // namespace

base::Duration intervalForRate(double perSecond) {
    const double seconds = perSecond > 0 ? 1.0 / perSecond : base::toSeconds(kNever);
    return seconds >= base::toSeconds(kNever)
               ? kNever
               : std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds));
}

IndirectProbeLimiter::IndirectProbeLimiter(const PollerOptions& options,
                                           const TrafficBudget& budget)
    : m_budget(budget),
      m_globalInterval(intervalForRate(options.linksPerSecond)),
      m_helperInterval(intervalForRate(options.linksPerHelper)) {}

base::Instant IndirectProbeLimiter::readyAt(base::Instant now, const base::Endpoint& helper) const {
    const auto found = m_helpers.find(helper);
    const base::Instant helperReady = found == m_helpers.end() ? now : found->second.ready;
    return std::max({now, globalReadyAt(), helperReady});
}

void IndirectProbeLimiter::recordRequest(base::Instant now, const base::Endpoint& helper,
                                         std::optional<base::Duration> interval) {
    // Clearing the whole table is simpler than evicting the oldest entry. It is rarely needed,
    // because the table has room for as many nodes as the poller tracks and so fills up only
    // through member turnover.
    if (m_helpers.size() >= kMaxHosts && !m_helpers.contains(helper)) {
        m_helpers.clear();
    }
    m_ready = now + m_globalInterval;
    Helper& entry = m_helpers[helper];
    entry.ready = std::max(entry.ready, now + interval.value_or(m_helperInterval));
    ++entry.requests;
}

std::uint64_t IndirectProbeLimiter::requestCount(const base::Endpoint& helper) const {
    const auto found = m_helpers.find(helper);
    return found == m_helpers.end() ? 0 : found->second.requests;
}

}  // namespace swimscope::poller
