#pragma once

#include <QWidget>
#include <optional>

#include "gui/models/history/history_scale.h"

class QPainter;

namespace swimscope::gui {

class HistoryModel;

/// Slider over the whole recording. It shows the observed periods, the findings, the visible range
/// and the cursor. Dragging moves the cursor continuously, and the right end goes live.
class HistorySlider final : public QWidget {
    Q_OBJECT

public:
    explicit HistorySlider(HistoryModel& history, QWidget* parent = nullptr);
    /// Returns the x coordinate of `time`.
    double timeToX(recording::WallTime time) const;
    /// Returns the date and time at the cursor, or "Live".
    QString valueText() const;

Q_SIGNALS:
    void stepRequested(bool forward);
    void playRequested();

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// Updates the scale, except during a drag, in which the recording would move under the mouse.
    void updateScale();
    double xToPosition(double x) const;
    /// Returns the finding whose mark is nearest to `x`, or null if no mark is close.
    const recording::FindingSpan* findingAt(double x) const;
    void paintMarks(QPainter& painter) const;

    HistoryModel& m_history;
    HistoryScale m_scale;
    /// X coordinate of the mouse, or empty if it is not over the slider.
    std::optional<double> m_hoverX;
    bool m_isDragging = false;
};

}  // namespace swimscope::gui
