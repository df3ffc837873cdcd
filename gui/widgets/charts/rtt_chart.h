#pragma once

#include <QWidget>
#include <optional>
#include <vector>

#include "gui/models/history/node_history.h"

namespace swimscope::gui {

/// Line chart of a node's round-trip times, with three horizontal grid lines. A
/// missed ping leaves a gap and a small X on the axis. Hovering shows a sample's time and value.
class RttChart final : public QWidget {
    Q_OBJECT

public:
    explicit RttChart(QWidget* parent = nullptr);
    /// Shows the last few minutes of `samples`, oldest first. `now`, in milliseconds since the
    /// epoch, is the right edge of the chart.
    void setSamples(const std::vector<RttSample>& samples, qint64 now);
    /// Shows a recorded history in its time range.
    void setRecording(const NodeHistory& history);
    QSize sizeHint() const override { return {300, 112}; }
    QSize minimumSizeHint() const override { return {160, 96}; }

    /// Returns the axis maximum for `value`: the smallest of 1, 2, 3, 5, 10, ... that is not less
    /// than it.
    static double roundUpAxisMax(double value);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    void updateAxis();
    QRectF plotRect() const;
    double timeToX(qint64 at) const;
    double rttToY(double milliseconds) const;
    void paintAxes(QPainter& painter) const;
    void paintLine(QPainter& painter) const;
    void paintCrosshair(QPainter& painter) const;
    void updateAccessibleText();
    /// Returns a text summary of the chart for screen readers.
    QString accessibleSummary() const;

    std::vector<RttSample> m_samples;
    std::optional<NodeHistory> m_recording;
    qint64 m_now = 0;
    qint64 m_span = 60000;
    double m_axisMax = 1;
    /// Width reserved for the axis labels to the left of the plot.
    int m_axisWidth = 0;
    int m_hoverX = -1;
};

}  // namespace swimscope::gui
