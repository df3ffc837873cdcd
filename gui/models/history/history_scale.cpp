#include "gui/models/history/history_scale.h"

#include <algorithm>
#include <cmath>

namespace swimscope::gui {

namespace {

/// Maximum length of one gap and of all gaps, relative to the observed time.
constexpr double kMaxGapShare = 0.04;
constexpr double kMaxTotalGapShare = 0.25;

}  // namespace

HistoryScale::HistoryScale(recording::TimeRange extent,
                           const std::vector<recording::TimeRange>& observed) {
    double observedLength = 1;
    for (const recording::TimeRange& period : observed) {
        observedLength += static_cast<double>(std::max<std::int64_t>(0, period.length().count()));
    }
    const double maxGap =
        observedLength *
        std::min(kMaxGapShare, kMaxTotalGapShare / static_cast<double>(observed.size() + 1));
    m_points = {{extent.from, 0}};
    const auto extend = [&](recording::WallTime time, double maxLength) {
        const Point last = m_points.back();
        time = std::min(time, extent.until);
        if (time > last.time) {
            const auto length = static_cast<double>((time - last.time).count());
            m_points.push_back({time, last.position + std::min(length, maxLength)});
        }
    };
    for (const recording::TimeRange& period : observed) {
        extend(period.from, maxGap);
        extend(period.until, observedLength);
    }
    extend(extent.until, maxGap);
    const double total = m_points.back().position;
    for (Point& point : m_points) {
        point.position = total > 0 ? point.position / total : 1;
    }
}

double HistoryScale::toPosition(recording::WallTime time) const {
    const auto after = std::ranges::upper_bound(m_points, time, {}, &Point::time);
    if (after == m_points.begin() || after == m_points.end()) {
        return after == m_points.end() ? 1 : 0;
    }
    const Point& before = after[-1];
    return std::lerp(before.position, after->position,
                     static_cast<double>((time - before.time).count()) /
                         static_cast<double>((after->time - before.time).count()));
}

recording::WallTime HistoryScale::toTime(double position) const {
    const auto after = std::ranges::upper_bound(m_points, position, {}, &Point::position);
    if (after == m_points.begin() || after == m_points.end()) {
        return (after == m_points.end() ? m_points.back() : m_points.front()).time;
    }
    const Point& before = after[-1];
    const double share = (position - before.position) / (after->position - before.position);
    return before.time +
           std::chrono::round<std::chrono::milliseconds>((after->time - before.time) * share);
}

}  // namespace swimscope::gui
