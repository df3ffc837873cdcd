#pragma once

#include <QRectF>
#include <QString>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "engine/common/base/axis.h"
#include "gui/widgets/style/theme.h"

class QPainter;

namespace swimscope::gui {

/// Formats a value of a chart.
using ValueFormat = std::function<QString(double)>;

/// One line of a chart.
struct TimeSeries {
    struct Point {
        double seconds = 0;
        /// Unset if the measurement failed, which interrupts the line.
        std::optional<double> value{};
        /// The other end of the value range if the point aggregates several samples. The range is
        /// shaded.
        std::optional<double> bound{};
        /// True if nothing was measured before this point, which also interrupts the line.
        bool followsGap = false;
    };
    /// The value between two points: interpolated, that of the earlier point, or that of the
    /// nearest point.
    enum class Kind { Continuous, Steps, Samples };

    QString name{};
    /// Sorted by time.
    std::vector<Point> points{};
    Kind kind = Kind::Continuous;
    QColor Theme::* color = &Theme::series1;

    /// Returns the point that represents `seconds`, or nullopt if there is none.
    std::optional<Point> pointAt(double seconds) const;
};

/// Paints the line, its value range and its end mark. Values are clamped to the axes. `lineWidth`
/// is in pixels, and 0 selects hairlines without antialiasing.
void paintSeries(QPainter& painter, const TimeSeries& series, const base::Axis& time,
                 const base::Axis& values, double lineWidth = 1.6);
/// Paints a sample of the line's color and end mark for a legend.
void paintSeriesSample(QPainter& painter, const QRectF& rect, const TimeSeries& series);
/// Returns the translucent color of the value range.
QColor seriesRangeColor(const TimeSeries& series);
/// Returns an axis from zero at the y coordinate `bottom` to the first tick at or above `maximum`.
/// With a negative `minimum`, it starts at the first tick at or below that value.
base::Axis makeValueAxis(double maximum, double bottom, double top, double minimum = 0);
/// Paints the grid lines of `values` along `time`, with their labels to the left.
void paintValueGrid(QPainter& painter, const base::Axis& time, const base::Axis& values,
                    const ValueFormat& format);

}  // namespace swimscope::gui
