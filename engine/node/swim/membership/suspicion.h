#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/time.h"

namespace swimscope::swim {

/// Returns the time left for a suspicion that started `elapsed` ago and has `confirmations` of `k`
/// expected confirmations (protocol.md 5.4). Zero or less means that it has expired. `k` must be at
/// least 1.
base::Duration remainingSuspicionTime(std::uint32_t confirmations, std::uint32_t k,
                                      base::Duration elapsed, base::Duration min,
                                      base::Duration max);

/// Lifeguard suspicion timer. Independent confirmations shorten the timeout from `max` to `min`.
class Suspicion {
public:
    /// `expected` is the number of confirmations (k) needed to reach `min`. If it is 0, the timeout
    /// starts at `min`.
    Suspicion(std::string_view suspecter, base::Instant start, std::uint32_t expected,
              base::Duration min, base::Duration max);

    /// Records a confirmation. Returns false for a duplicate suspecter or if enough confirmations
    /// have been received.
    bool confirm(std::string_view suspecter, base::Instant now);
    /// Returns the time at which the member is declared dead. Never earlier than the last
    /// confirmation.
    base::Instant deadline() const { return m_deadline; }
    base::Instant start() const { return m_start; }
    /// Returns the number of confirmations needed to reach the minimum timeout.
    std::uint32_t expectedConfirmationCount() const { return m_expected; }
    std::uint32_t confirmations() const { return m_confirmations; }
    /// Returns the timeout with all expected confirmations. maxTimeout() is the timeout with none.
    base::Duration minTimeout() const { return m_min; }
    base::Duration maxTimeout() const { return m_max; }
    /// Returns true if fewer confirmations than expected have been received.
    bool isMissingConfirmations() const { return m_confirmations < m_expected; }

private:
    base::Instant m_start;
    base::Instant m_deadline;
    base::Duration m_min;
    base::Duration m_max;
    std::uint32_t m_expected;
    std::uint32_t m_confirmations = 0;
    std::vector<std::string> m_suspecters;
};

/// Returns k for a cluster of `n` known nodes: suspicionMult - 2, or 0 if there are too few nodes
/// to confirm.
std::uint32_t expectedConfirmations(std::uint32_t suspicionMult, std::size_t n);

}  // namespace swimscope::swim
