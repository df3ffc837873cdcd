#pragma once

#include <QString>
#include <QWidget>
#include <functional>
#include <optional>
#include <vector>

namespace swimscope::gui {

/// Line chart with a time axis in seconds. Lines differ in dash pattern and end marker as well as
/// color. The legend shows each line's value at the crosshair, or its last value. The arrow keys
/// move the crosshair and Escape hides it.
class RunChart final : public QWidget {
    Q_OBJECT

public:
    struct Point {
        double seconds = 0;
        /// Value range. `low` equals `high` unless the point aggregates several samples.
        double low = 0;
        double high = 0;
    };
    struct Line {
        QString name;
        std::vector<Point> points;
        /// True to draw a step line, where each value holds until the next point.
        bool steps = false;
    };
    using Format = std::function<QString(double)>;

    explicit RunChart(QWidget* parent = nullptr);
    void setTitle(const QString& title);
    /// Sets the value formatter and the minimum upper bound of the y axis. With `fixedTop`, the
    /// axis always ends at `top`.
    void setScale(Format format, double top, bool fixedTop = false);
    /// Sets the lines and the time range in seconds. The first line is solid and the second is
    /// dashed.
    void setLines(std::vector<Line> lines, double from, double to);
    /// Marks the lab's current time on the chart. Pass nullopt to hide the marker.
    void setPlayhead(std::optional<double> seconds);

    /// Returns the crosshair position in seconds, or nullopt if it is hidden.
    std::optional<double> crosshair() const { return m_crosshair; }
    /// Moves the crosshair without emitting crosshairMoved(), to synchronize it with another chart.
    void setCrosshair(std::optional<double> seconds);
    /// Returns a line's value at the given time, or nullopt before its first point.
    static std::optional<double> valueAt(const Line& line, double seconds);
    /// Returns the crosshair time and the legend's values as text for screen readers.
    QString accessibleValue() const;
    const QString& title() const { return m_title; }

    QSize sizeHint() const override { return {320, 150}; }
    QSize minimumSizeHint() const override { return {220, 120}; }

Q_SIGNALS:
    void crosshairMoved(std::optional<double> seconds);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QRectF plotRect() const;
    double timeToX(double seconds) const;
    double valueToY(double value, double maximum) const;
    double axisMaximum() const;
    QString valueText(const Line& line) const;
    void moveCrosshair(std::optional<double> seconds);
    void paintHeader(QPainter& painter) const;
    void paintAxes(QPainter& painter) const;
    void paintLine(QPainter& painter, int index) const;
    void paintCrosshair(QPainter& painter) const;

    QString m_title;
    Format m_format;
    double m_minTop = 1;
    bool m_fixedTop = false;
    std::vector<Line> m_lines;
    double m_from = 0;
    double m_to = 1;
    std::optional<double> m_playhead;
    std::optional<double> m_crosshair;
};

/// Paints a sample of a line's dash pattern and end marker, for legends outside the chart.
void paintLineSample(QPainter& painter, const QRectF& rect, int index);

}  // namespace swimscope::gui
