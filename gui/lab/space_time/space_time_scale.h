#pragma once

#include <QPointF>
#include <QRectF>
#include <vector>

#include "engine/base/time.h"
#include "gui/models/common/axis.h"
#include "gui/models/lab/trace_layout.h"

namespace swimscope::gui {

/// Maps times and lanes to pixel positions in a space-time diagram.
struct SpaceTimeScale {
    base::Instant from{};
    base::Duration width = std::chrono::seconds(3);
    double left = 0;
    double right = 1;
    /// Y coordinate of the first lane, and the distance between lanes, in pixels.
    double top = 0;
    double laneHeight = 46;

    double timeToX(base::Instant at) const;
    base::Instant xToTime(double x) const;
    double laneToY(int lane) const { return top + lane * laneHeight; }
    /// Returns the lane at `y`, or -1 if there is none. `lanes` is the number of lanes.
    int laneAt(double y, int lanes) const;
    base::Instant endTime() const { return from + width; }
    /// Returns the time axis in seconds.
    Axis axis() const;

    QPointF arrowStart(const TraceArrow& arrow) const;
    /// Returns the end point of an arrow. A lost message stops short of its destination lane.
    QPointF arrowEnd(const TraceArrow& arrow, bool lost) const;
};

/// Multiplies a duration by `fraction`, truncating to nanoseconds.
inline base::Duration scaleDuration(base::Duration duration, double fraction) {
    return std::chrono::duration_cast<base::Duration>(duration * fraction);
}

/// Returns the distance from `point` to the line segment between `a` and `b`.
double distanceToLine(const QPointF& point, const QPointF& a, const QPointF& b);

}  // namespace swimscope::gui
