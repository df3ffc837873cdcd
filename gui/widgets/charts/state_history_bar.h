#pragma once

#include <QWidget>
#include <vector>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Timeline bar of a node's state history. Alive periods are thin and unhealthy ones are thick, so
/// problems are visible without color. The mouse wheel and the + and - keys zoom the time axis.
class StateHistoryBar final : public QWidget {
    Q_OBJECT

public:
    explicit StateHistoryBar(QWidget* parent = nullptr);
    /// Sets the spans, oldest first. `now`, in milliseconds since the epoch, is the right edge of
    /// the bar.
    void setHistory(const std::vector<StateSpan>& history, qint64 now);
    /// Returns how many times the node was suspected.
    int suspicionCount() const;
    QSize sizeHint() const override { return {300, 36}; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    /// Describes one span with its state and times. accessibleSummary() describes the most recent
    /// spans.
    QString describeSpan(std::size_t i) const;
    QString accessibleSummary() const;
    void zoom(double factor);
    qint64 startTime() const;
    double timeToX(qint64 at) const;
    void paintSpan(QPainter& painter, const StateSpan& span, qint64 end) const;

    std::vector<StateSpan> m_history;
    qint64 m_now = 0;
    double m_zoom = 1;
};

}  // namespace swimscope::gui
