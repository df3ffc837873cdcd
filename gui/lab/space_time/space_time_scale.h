#pragma once

#include <QPointF>
#include <QRectF>
#include <vector>

#include "engine/base/time.h"
#include "gui/models/lab/trace_layout.h"

namespace swimscope::gui {

/// Where times and lanes lie in a space-time diagram.
struct SpaceTimeScale {
    base::Instant from{};
    base::Duration width = std::chrono::seconds(3);
    double left = 0;
    double right = 1;
    /// The first lane, and from one to the next.
    double top = 0;
    double laneHeight = 46;

    double timeToX(base::Instant at) const;
    base::Instant xToTime(double x) const;
    double laneToY(int lane) const { return top + lane * laneHeight; }
    /// -1 where there is none; `lanes` is how many there are.
    int laneAt(double y, int lanes) const;
    base::Instant to() const { return from + width; }
    /// Round times within the window, with at least `room` pixels between them.
    std::vector<base::Instant> ticks(double minSpacing) const;
    /// How many digits behind the point tell the ticks apart.
    int decimalPlaces(double minSpacing) const;

    QPointF arrowStart(const TraceArrow& arrow) const;
    /// What was lost stops short of its lane.
    QPointF arrowEnd(const TraceArrow& arrow, bool lost) const;

private:
    double tickInterval(double minSpacing) const;
};

/// A share of a stretch of time, to the nanosecond.
inline base::Duration scaleDuration(base::Duration duration, double fraction) {
    return std::chrono::duration_cast<base::Duration>(duration * fraction);
}

/// From a point to the nearest of a line between two points.
double distanceToLine(const QPointF& point, const QPointF& a, const QPointF& b);

}  // namespace swimscope::gui
