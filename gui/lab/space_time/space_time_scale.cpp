#include "gui/lab/space_time/space_time_scale.h"

#include <algorithm>
#include <cmath>

namespace swimscope::gui {

namespace {

base::Duration fromSeconds(double seconds) {
    return std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds));
}

/// The arrow of a lost message ends after this fraction of the way to the receiver.
constexpr double kLostArrowFraction = 0.8;

}  // namespace

double SpaceTimeScale::timeToX(base::Instant at) const {
    return left + (right - left) * base::toSeconds(at - from) / base::toSeconds(width);
}

base::Instant SpaceTimeScale::xToTime(double x) const {
    const double fraction = (x - left) / std::max(right - left, 1.0);
    return std::max(base::Instant{}, from + fromSeconds(fraction * base::toSeconds(width)));
}

int SpaceTimeScale::laneAt(double y, int lanes) const {
    const int lane = static_cast<int>(std::floor((y - top) / laneHeight + 0.5));
    return lane >= 0 && lane < lanes ? lane : -1;
}

double SpaceTimeScale::tickInterval(double minSpacing) const {
    const double minimum = base::toSeconds(width) * minSpacing / std::max(right - left, 1.0);
    const double power = std::pow(10, std::floor(std::log10(std::max(minimum, 1e-6))));
    for (const double times : {1.0, 2.0, 5.0}) {
        if (times * power >= minimum) {
            return times * power;
        }
    }
    return 10 * power;
}

int SpaceTimeScale::decimalPlaces(double minSpacing) const {
    return std::clamp(static_cast<int>(std::ceil(-std::log10(tickInterval(minSpacing)) - 1e-9)), 0,
                      6);
}

std::vector<base::Instant> SpaceTimeScale::ticks(double minSpacing) const {
    const double interval = tickInterval(minSpacing);
    std::vector<base::Instant> ticks;
    const double begin = base::toSeconds(from.time_since_epoch());
    const double end = begin + base::toSeconds(width);
    for (double at = std::ceil(begin / interval - 1e-9) * interval; at <= end + 1e-9;
         at += interval) {
        ticks.emplace_back(fromSeconds(at));
    }
    return ticks;
}

QPointF SpaceTimeScale::arrowStart(const TraceArrow& arrow) const {
    return {timeToX(arrow.sent), laneToY(arrow.from)};
}

QPointF SpaceTimeScale::arrowEnd(const TraceArrow& arrow, bool lost) const {
    const QPointF end(timeToX(arrow.end), laneToY(arrow.to));
    return lost ? arrowStart(arrow) + (end - arrowStart(arrow)) * kLostArrowFraction : end;
}

double distanceToLine(const QPointF& point, const QPointF& a, const QPointF& b) {
    const QPointF segment = b - a;
    const double length = QPointF::dotProduct(segment, segment);
    const double fraction =
        length <= 0 ? 0 : std::clamp(QPointF::dotProduct(point - a, segment) / length, 0.0, 1.0);
    const QPointF gap = point - (a + segment * fraction);
    return std::hypot(gap.x(), gap.y());
}

}  // namespace swimscope::gui
