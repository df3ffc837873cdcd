#include "gui/lab/space_time/space_time_scale.h"

#include <algorithm>
#include <cmath>

namespace swimscope::gui {

namespace {

/// The arrow of a lost message ends after this fraction of the way to the receiver.
constexpr double kLostArrowFraction = 0.8;

}  // namespace

Axis SpaceTimeScale::axis() const {
    return {base::toSeconds(from.time_since_epoch()), base::toSeconds(endTime().time_since_epoch()),
            left, right};
}

double SpaceTimeScale::timeToX(base::Instant at) const {
    return axis().toPixel(base::toSeconds(at.time_since_epoch()));
}

base::Instant SpaceTimeScale::xToTime(double x) const {
    return base::Instant(scaleDuration(std::chrono::seconds(1), std::max(0.0, axis().toValue(x))));
}

int SpaceTimeScale::laneAt(double y, int lanes) const {
    const int lane = static_cast<int>(std::floor((y - top) / laneHeight + 0.5));
    return lane >= 0 && lane < lanes ? lane : -1;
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
