#include "engine/monitor/recording/timeline/wall_time_scale.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "engine/common/base/axis.h"

namespace swimscope::recording {
namespace {

/// Maximum length of one gap and of all gaps, relative to the observed time.
constexpr double kMaxGapShare = 0.06;
constexpr double kMaxTotalGapShare = 0.25;

TimeRange intersect(const TimeRange& a, const TimeRange& b) {
    const base::WallTime from = std::max(a.from, b.from);
    return {from, std::max(from, std::min(a.until, b.until))};
}

}  // namespace

std::vector<TimeRange> findGaps(const std::vector<TimeRange>& observed) {
    std::vector<TimeRange> gaps;
    for (std::size_t i = 1; i < observed.size(); ++i) {
        if (observed[i - 1].until < observed[i].from) {
            gaps.push_back({observed[i - 1].until, observed[i].from});
        }
    }
    return gaps;
}

std::vector<TimeRange> subtractPeriods(TimeRange range, std::vector<TimeRange> periods) {
    std::ranges::sort(periods, {}, &TimeRange::from);
    std::vector<TimeRange> rest;
    base::WallTime covered = range.from;
    for (const TimeRange& period : periods) {
        const base::WallTime from = std::min(period.from, range.until);
        if (from > covered) {
            rest.push_back({covered, from});
        }
        covered = std::max(covered, period.until);
    }
    if (covered < range.until) {
        rest.push_back({covered, range.until});
    }
    return rest;
}

ObservationGaps::ObservationGaps(std::vector<TimeRange> unrecorded,
                                 const std::vector<FindingSpan>& findings)
    : m_unrecorded(std::move(unrecorded)), m_unrecordedOrLost(m_unrecorded) {
    for (const FindingSpan& span : findings) {
        if (span.finding.cause == diagnosis::CauseCode::ConnectionLost) {
            m_unrecordedOrLost.push_back(span.time);
        }
    }
}

base::Duration ObservationGaps::measureWithin(TimeRange time, diagnosis::CauseCode cause) const {
    const auto& gaps = diagnosis::isAccessFault(cause) ? m_unrecorded : m_unrecordedOrLost;
    base::Duration unobserved = time.length();
    for (const TimeRange& observed : subtractPeriods(time, gaps)) {
        unobserved -= observed.length();
    }
    return unobserved < std::chrono::seconds(1) ? base::Duration() : unobserved;
}

base::Duration measureObservedTime(const TimeRange& range, const std::vector<TimeRange>& gaps) {
    base::Duration length = range.length();
    for (const TimeRange& gap : gaps) {
        length -= intersect(gap, range).length();
    }
    return length;
}

WallTimeScale::WallTimeScale(TimeRange times, double leftX, double rightX,
                             const std::vector<TimeRange>& gaps)
    : range(times), left(leftX), right(rightX), m_points{{times.from, 0}} {
    const auto count =
        std::ranges::count_if(gaps, [this](const TimeRange& gap) { return overlaps(gap, range); });
    const double maxGap =
        base::toMilliseconds(measureObservedTime(range, gaps)) *
        std::min(kMaxGapShare, kMaxTotalGapShare / static_cast<double>(count + 1));
    const auto extendTo = [this](base::WallTime time) {
        const Point last = m_points.back();
        m_points.push_back({time, last.offset + base::toMilliseconds(time - last.time)});
    };
    for (const TimeRange& gap : gaps) {
        const TimeRange visible = intersect(gap, range);
        if (maxGap > 0 && base::toMilliseconds(visible.length()) > maxGap) {
            extendTo(visible.from);
            m_points.push_back({visible.until, m_points.back().offset + maxGap});
        }
    }
    extendTo(range.until);
}

double WallTimeScale::toX(base::WallTime time) const {
    const auto after = std::ranges::upper_bound(m_points, time, {}, &Point::time);
    if (after == m_points.begin() || after == m_points.end()) {
        return after == m_points.end() ? right : left;
    }
    const Point& before = after[-1];
    const double share = 1.0 * (time - before.time) / (after->time - before.time);
    const double offset = std::lerp(before.offset, after->offset, share);
    return base::Axis{0, m_points.back().offset, left, right}.toPixel(offset);
}

base::WallTime WallTimeScale::toTime(double x) const {
    const double offset = base::Axis{0, m_points.back().offset, left, right}.toValue(x);
    const auto after = std::ranges::upper_bound(m_points, offset, {}, &Point::offset);
    if (after == m_points.begin() || after == m_points.end()) {
        return after == m_points.end() ? range.until : range.from;
    }
    const Point& before = after[-1];
    const double share = (offset - before.offset) / (after->offset - before.offset);
    return before.time +
           std::chrono::round<std::chrono::milliseconds>((after->time - before.time) * share);
}

std::vector<WallTimeScale::Tick> WallTimeScale::ticks(double minDistance) const {
    const double step =
        base::Axis{0, m_points.back().offset / 1000, left, right}.clockTickStep(minDistance);
    const auto offset = static_cast<int>(base::utcOffsetAt(range.from).count());
    const base::TimeStyle style = step < 60 ? base::TimeStyle::Second : base::TimeStyle::Minute;
    std::string date = base::formatTime(range.from, base::TimeStyle::Date);
    std::vector<Tick> result;
    for (std::size_t i = 0; i < m_points.size(); i += 2) {
        const base::Axis part{toEpochSeconds(m_points[i].time),
                              toEpochSeconds(m_points[i + 1].time)};
        for (const double seconds : part.ticks(step, -offset)) {
            const base::WallTime time(std::chrono::seconds(std::llround(seconds)));
            if (result.empty() || std::ceil(toX(time) - toX(result.back().time)) >= minDistance) {
                const std::string day = base::formatTime(time, base::TimeStyle::Date);
                const bool isNewDay = std::exchange(date, day) != day;
                result.push_back({time, isNewDay ? base::TimeStyle::Date : style});
            }
        }
    }
    return result;
}

}  // namespace swimscope::recording
