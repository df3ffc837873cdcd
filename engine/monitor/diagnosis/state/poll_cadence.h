#pragma once

#include <algorithm>
#include <optional>

#include "engine/common/base/time.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// Tracks how often the nodes are polled, based on the poller's progress events.
class PollCadence {
public:
    /// Without periodic polling, responses within this time of the newest one count as current.
    static constexpr base::Duration kOneShotWindow = std::chrono::seconds(60);

    void handleProgress(const poller::PollProgress& progress) {
        m_staleBefore = progress.staleBefore;
        // The poller starts with Instant::min(), which recordings do not preserve.
        if (m_staleBefore) {
            m_staleBefore = std::max(*m_staleBefore, kDistantPast);
        }
        // The rate limit can lengthen the interval. When the interval shrinks again, keep the
        // longer one until the round is complete. Otherwise the responses from the last slow round
        // would suddenly count as stale.
        const bool repeats = progress.done || progress.interval == base::Duration{};
        m_interval = repeats ? progress.interval : std::max(m_interval, progress.interval);
        m_currentRoundTime = progress.done ? base::Duration{} : progress.elapsed;
        if (progress.done || progress.skipped > 0) {
            m_isCoveringSkipped = false;
        } else if (m_skippedCount > 0) {
            m_isCoveringSkipped = true;
        }
        // The count varies during a round, so only the start and the end of skipping apply at once.
        if (progress.done || progress.skipped == 0 || m_skippedCount == 0) {
            m_skippedCount = progress.skipped;
        }
        if (progress.done) {
            m_hasCompletedRound = true;
            m_lastRoundTime = progress.elapsed;
        }
    }
    void handleSystemResume(base::Instant now) { m_lastResumeTime = now; }
    /// Returns when this host last resumed from suspend. Earlier responses are stale.
    base::Instant lastResumeTime() const { return m_lastResumeTime; }

    /// See poller::PollProgress::staleBefore. Set only if the rounds are sampled.
    const std::optional<base::Instant>& staleBefore() const { return m_staleBefore; }

    /// Returns true once a round has ended. In a large cluster, that round is only a sample.
    bool hasCompletedRound() const { return m_hasCompletedRound; }
    /// See poller::PollProgress::skipped.
    std::size_t skippedCount() const { return m_skippedCount; }
    /// Returns true during the first round that includes the nodes that were skipped before.
    bool isCoveringSkipped() const { return m_isCoveringSkipped; }
    /// Returns true if polling is not periodic.
    bool isOneShot() const { return m_interval == base::Duration{}; }
    /// Returns the age at which a response is stale, which allows for two missed polls. Returns
    /// nullopt without periodic polling.
    std::optional<base::Duration> staleTimeout() const {
        return isOneShot()
                   ? std::nullopt
                   : std::optional(3 * m_interval +
                                   2 * std::max(m_lastRoundTime, m_currentRoundTime) + kSlack);
    }

private:
    static constexpr base::Duration kSlack = std::chrono::seconds(5);
    static constexpr base::Instant kDistantPast{-std::chrono::years(10)};

    bool m_hasCompletedRound = false;
    bool m_isCoveringSkipped = false;
    std::size_t m_skippedCount = 0;
    base::Duration m_interval{};
    base::Duration m_lastRoundTime{};
    /// Elapsed time of the unfinished round, which may take longer than the previous one.
    base::Duration m_currentRoundTime{};
    std::optional<base::Instant> m_staleBefore;
    base::Instant m_lastResumeTime = base::Instant::min();
};

}  // namespace swimscope::diagnosis
