#include "engine/monitor/recording/timeline/state_periods.h"

#include "engine/common/base/format.h"

namespace swimscope::recording {

std::vector<StatePeriod> listStatePeriods(std::span<const StateInterval> intervals) {
    std::vector<StatePeriod> periods;
    for (const StateInterval& interval : intervals) {
        const bool isKnown = interval.state != MemberState::Unknown;
        if (!periods.empty() && (!isKnown || interval.time.from > periods.back().time.until)) {
            periods.back().isInterrupted = true;
        }
        if (!isKnown) {
            continue;
        }
        if (periods.empty() || periods.back().state != interval.state) {
            periods.push_back({.time = interval.time, .state = interval.state});
        }
        periods.back().time.until = interval.time.until;
        periods.back().observed += interval.time.length();
    }
    return periods;
}

base::Phrase formatObservedDuration(const StatePeriod& period) {
    const base::Phrase length =
        base::formatDuration(period.observed, base::DurationStyle::TwoUnits);
    return period.isInterrupted ? base::phrase("at least {0}", length) : length;
}

}  // namespace swimscope::recording
