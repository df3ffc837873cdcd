#pragma once

#include <algorithm>
#include <optional>

#include "engine/base/time.h"
#include "engine/watch/event.h"

namespace swimscope::diagnosis {

/// How often everybody is asked, read off the rounds of a sweep.
class Rhythm {
public:
    /// Where nobody asks again by itself, answers within this of the newest one belong together.
    static constexpr base::Duration kOnePeek = std::chrono::seconds(60);

    void progress(const watch::SweepProgress& progress) {
        // A round that ends a rest has not yet repeated what was read before it.
        const bool repeats = progress.done || progress.every == base::Duration{};
        m_every = repeats ? progress.every : std::max(m_every, progress.every);
        m_runs = progress.done ? base::Duration{} : progress.took;
        if (progress.done) {
            m_wholeRound = true;
            m_took = progress.took;
        }
    }
    void slept(base::Instant now) { m_awakeSince = now; }
    /// What was heard before is past: this computer slept.
    base::Instant awakeSince() const { return m_awakeSince; }

    /// Everybody was asked at least once.
    bool wholeRound() const { return m_wholeRound; }
    /// Nobody looks again by itself.
    bool once() const { return m_every == base::Duration{}; }
    /// An answer counts for so long: it would have been repeated twice since. Nothing where nobody
    /// asks again.
    std::optional<base::Duration> patience() const {
        return once() ? std::nullopt
                      : std::optional(3 * m_every + 2 * std::max(m_took, m_runs) + kSlack);
    }

private:
    static constexpr base::Duration kSlack = std::chrono::seconds(5);

    bool m_wholeRound = false;
    base::Duration m_every{};
    base::Duration m_took{};
    /// The round that is not done yet, which may take longer than the last one.
    base::Duration m_runs{};
    base::Instant m_awakeSince = base::Instant::min();
};

}  // namespace swimscope::diagnosis
