#pragma once

#include <algorithm>
#include <optional>

#include "engine/base/time.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// How often everybody is asked, read off the rounds of a sweep.
class PollCadence {
public:
    /// Where nobody asks again by itself, answers within this of the newest one belong together.
    static constexpr base::Duration kOneShotWindow = std::chrono::seconds(60);

    void handleProgress(const poller::PollProgress& progress) {
        // A round that ends a rest has not yet repeated what was read before it.
        const bool repeats = progress.done || progress.interval == base::Duration{};
        m_interval = repeats ? progress.interval : std::max(m_interval, progress.interval);
        m_currentRoundTime = progress.done ? base::Duration{} : progress.elapsed;
        if (progress.done) {
            m_hasCompletedRound = true;
            m_lastRoundTime = progress.elapsed;
        }
    }
    void handleWakeUp(base::Instant now) { m_awakeSince = now; }
    /// What was heard before is past: this computer slept.
    base::Instant awakeSince() const { return m_awakeSince; }

    /// Everybody was asked at least once.
    bool hasCompletedRound() const { return m_hasCompletedRound; }
    /// Nobody looks again by itself.
    bool isOneShot() const { return m_interval == base::Duration{}; }
    /// An answer counts for so long: it would have been repeated twice since. Nothing where nobody
    /// asks again.
    std::optional<base::Duration> staleAfter() const {
        return isOneShot()
                   ? std::nullopt
                   : std::optional(3 * m_interval +
                                   2 * std::max(m_lastRoundTime, m_currentRoundTime) + kSlack);
    }

private:
    static constexpr base::Duration kSlack = std::chrono::seconds(5);

    bool m_hasCompletedRound = false;
    base::Duration m_interval{};
    base::Duration m_lastRoundTime{};
    /// The round that is not done yet, which may take longer than the last one.
    base::Duration m_currentRoundTime{};
    base::Instant m_awakeSince = base::Instant::min();
};

}  // namespace swimscope::diagnosis
