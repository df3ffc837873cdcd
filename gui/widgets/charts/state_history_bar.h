#pragma once

#include <QWidget>
#include <vector>

#include "engine/monitor/recording/timeline/wall_time_scale.h"
#include "gui/models/history/node_history.h"

namespace swimscope::gui {

/// Timeline bar of a node's state history, painted like a lane of the Timeline.
class StateHistoryBar final : public QWidget {
    Q_OBJECT

public:
    explicit StateHistoryBar(QWidget* parent = nullptr);
    /// Shows the spans of a node record, oldest first. `now` is
    /// the right edge of the bar. The mouse wheel and the + and - keys zoom the time axis.
    void setHistory(const std::vector<StateSpan>& history, base::WallTime now);
    /// Shows a recorded history in its time range.
    void setRecording(const NodeHistory& history);
    /// Returns how many times the node was suspected.
    int suspicionCount() const;
    QSize sizeHint() const override { return {300, 36}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    /// Describes one interval with its state and times. accessibleSummary() describes the most
    /// recent intervals.
    QString describeInterval(std::size_t i) const;
    QString accessibleSummary() const;
    void zoom(double factor);
    recording::WallTimeScale scale() const;

    NodeHistory m_history;
    /// The incarnation in each interval of a node record.
    std::vector<std::uint32_t> m_incarnations;
    bool m_isRecording = false;
    double m_zoom = 1;
};

}  // namespace swimscope::gui
