#include "gui/widgets/charts/time_series.h"

#include <QLineF>
#include <QList>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

void paintSegments(QPainter& painter, const TimeSeries& series, const QList<QLineF>& lines,
                   std::optional<QPointF> endMark, double lineWidth) {
    painter.setRenderHint(QPainter::Antialiasing, lineWidth > 0);
    painter.setPen(QPen(theme().*series.color, lineWidth));
    painter.drawLines(lines);
    if (!endMark) {
        return;
    }
    const QPointF radius(1.7 * lineWidth, 1.7 * lineWidth);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().*series.color);
    painter.drawEllipse(QRectF(*endMark - radius, *endMark + radius));
}

/// Returns a step that gives at most five intervals and leaves room for the labels. The result is
/// the same before and after the end of the axis is rounded up to a multiple of the step.
double valueTickStep(const base::Axis& values) {
    const double intervals = std::floor((values.start - values.end) / scaled(15));
    return base::Axis::roundUp((values.to - values.from) / std::clamp(intervals, 1.0, 5.0));
}

}  // namespace

std::optional<TimeSeries::Point> TimeSeries::pointAt(double seconds) const {
    const auto next = std::ranges::upper_bound(points, seconds, {}, &Point::seconds);
    if (next == points.begin()) {
        return kind == Kind::Samples && !points.empty() ? std::optional(*next) : std::nullopt;
    }
    const Point& before = next[-1];
    if (kind == Kind::Steps || next == points.end()) {
        return before;
    }
    const double share = (seconds - before.seconds) / (next->seconds - before.seconds);
    if (kind == Kind::Samples || !before.value || !next->value) {
        return share < 0.5 ? before : *next;
    }
    return Point{seconds, std::lerp(*before.value, *next->value, share)};
}

QColor seriesRangeColor(const TimeSeries& series) {
    QColor color = theme().*series.color;
    color.setAlphaF(0.22F);
    return color;
}

void paintSeries(QPainter& painter, const TimeSeries& series, const base::Axis& time,
                 const base::Axis& values, double lineWidth) {
    const auto toPosition = [&](double seconds, double value) {
        return QPointF(time.toPixel(time.clamp(seconds)), values.toPixel(values.clamp(value)));
    };
    painter.save();
    painter.setPen(Qt::NoPen);
    painter.setBrush(seriesRangeColor(series));
    QList<QLineF> lines;
    QList<QLineF> ranges;
    std::optional<QPointF> last;
    // Runs from the value of the previous point to its bound. Unset where the line is interrupted.
    std::optional<QLineF> before;
    for (const TimeSeries::Point& point : series.points) {
        if (!point.value || point.followsGap) {
            before.reset();
        }
        if (!point.value) {
            continue;
        }
        const QLineF range(toPosition(point.seconds, *point.value),
                           toPosition(point.seconds, point.bound.value_or(*point.value)));
        // A point without a predecessor gets a short stub, so that it is visible on its own.
        const QLineF from = before.value_or(range.translated(-1, 0));
        if (lineWidth == 0) {
            ranges << range;
        } else if (from.dy() != 0 || range.dy() != 0) {
            painter.drawConvexPolygon(QPolygonF{from.p1(), from.p2(), range.p2(), range.p1()});
        }
        if (series.kind == TimeSeries::Kind::Steps) {
            const QPointF corner(range.x1(), from.y1());
            lines << QLineF(from.p1(), corner) << QLineF(corner, range.p1());
        } else {
            lines << QLineF(from.p1(), range.p1());
        }
        before = range;
        last = range.p1();
    }
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.setPen(QPen(seriesRangeColor(series), 0));
    painter.drawLines(ranges);
    paintSegments(painter, series, lines, last, lineWidth);
    painter.restore();
}

void paintSeriesSample(QPainter& painter, const QRectF& rect, const TimeSeries& series) {
    const double y = rect.center().y();
    paintSegments(painter, series, {QLineF(rect.left(), y, rect.right(), y)}, rect.center(), 1.6);
}

base::Axis makeValueAxis(double maximum, double bottom, double top, double minimum) {
    base::Axis axis{minimum, maximum, bottom, top};
    const double step = valueTickStep(axis);
    axis.from = minimum < 0 ? step * std::floor(minimum / step) : 0;
    axis.to = step * std::max(minimum < 0 ? 0.0 : 1.0, std::ceil(maximum / step - 1e-6));
    return axis;
}

void paintValueGrid(QPainter& painter, const base::Axis& time, const base::Axis& values,
                    const ValueFormat& format) {
    painter.setFont(fontForRole(FontRole::Tiny));
    painter.setPen(theme().axis);
    for (const double value : values.ticks(valueTickStep(values))) {
        const double y = std::round(values.toPixel(value));
        painter.fillRect(QRectF(time.start, y, time.end - time.start, 1), theme().grid);
        painter.drawText(QRectF(0, y - scaled(8), time.start - scaled(6), scaled(16)),
                         Qt::AlignRight | Qt::AlignVCenter, format(value));
    }
}

}  // namespace swimscope::gui
