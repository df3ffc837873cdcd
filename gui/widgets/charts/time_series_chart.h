#pragma once

#include <QWidget>
#include <optional>
#include <vector>

#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/widgets/charts/time_series.h"

namespace swimscope::gui {

/// Line chart with a time axis. The pointer or the arrow keys move a crosshair that shows the
/// values at one time, and Escape hides it. A cross on the time axis marks a failed measurement.
class TimeSeriesChart final : public QWidget {
    Q_OBJECT

public:
    explicit TimeSeriesChart(QWidget* parent = nullptr);
    /// Adds a header with the title and a legend, and sets the accessible name.
    void setTitle(const QString& title);
    /// Sets the format of the values. The value axis includes `minTop` and every point.
    void setValueAxis(ValueFormat format, double minTop);
    /// Shows `series` from `from` to `to` seconds.
    void setSeries(std::vector<TimeSeries> series, double from, double to);
    /// Shows `series`, whose times are seconds since the epoch, with times of day on the axis.
    /// `gaps` are the periods that were not observed.
    void setSeries(std::vector<TimeSeries> series, recording::TimeRange range,
                   std::vector<recording::TimeRange> gaps);
    /// Marks the displayed time. Pass nullopt to hide the marker.
    void setPlayhead(std::optional<double> seconds);

    /// Returns the crosshair position in seconds, or nullopt if it is hidden.
    std::optional<double> crosshair() const { return m_crosshair; }
    /// Returns the time and the values at the crosshair, or the last values if it is hidden.
    QString accessibleValue() const;
    base::Axis valueAxis() const;

    QSize sizeHint() const override { return {320, 150}; }
    QSize minimumSizeHint() const override { return {220, 120}; }

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    base::Axis timeAxis() const;
    QString formatTime(double seconds) const;
    QString valueText(const TimeSeries& series) const;
    void moveCrosshair(std::optional<double> seconds);
    void paintHeader(QPainter& painter) const;
    void paintTimeLabels(QPainter& painter, const base::Axis& time, double top) const;
    void paintCrosshair(QPainter& painter, const base::Axis& time, const base::Axis& values) const;

    QString m_title;
    ValueFormat m_format;
    double m_minTop = 1;
    std::vector<TimeSeries> m_series;
    double m_from = 0;
    double m_to = 1;
    /// Set if the axis shows times of day.
    /// Maps recorded times to the seconds of the axis, which differ if a gap is compressed.
    std::optional<recording::WallTimeScale> m_wallScale;
    std::vector<recording::TimeRange> m_gaps;
    std::optional<double> m_playhead;
    std::optional<double> m_crosshair;
};

}  // namespace swimscope::gui
