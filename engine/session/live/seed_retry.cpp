#include "engine/session/live/seed_retry.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

SeedRetry::SeedRetry(std::vector<std::string> seeds)
    : m_seeds(std::move(seeds)), m_next(kSeedBackoffMin) {}

base::Duration SeedRetry::nextDelay() {
    const base::Duration delay = m_next;
    m_next = std::min(m_next * 2, kSeedBackoffMax);
    return delay;
}

}  // namespace swimscope::session
