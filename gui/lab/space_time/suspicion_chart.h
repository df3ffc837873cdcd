#pragma once

#include <QWidget>
#include <vector>

#include "gui/models/lab/trace_layout.h"

namespace swimscope::gui {

/// Step chart of how many nodes list one chosen node as suspect or dead over a time window.
class SuspicionChart final : public QWidget {
    Q_OBJECT

public:
    explicit SuspicionChart(QWidget* parent = nullptr);
    /// Sets the counts and the time window. The data ends at `until`, which may be before `to`.
    void setCounts(std::vector<SuspicionCount> counts, base::Instant from, base::Instant to,
                   base::Instant until);
    void setCurrentTime(base::Instant now);
    /// Returns the highest suspect or dead count in the window.
    int peakCount() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QRectF plotRect() const;
    double timeToX(base::Instant at) const;
    void paintGrid(QPainter& painter, int top) const;
    void paintSteps(QPainter& painter, int top, swim::State state) const;
    void updateAccessibleText();

    std::vector<SuspicionCount> m_counts;
    base::Instant m_from{};
    base::Instant m_to{};
    base::Instant m_until{};
    base::Instant m_now{};
};

}  // namespace swimscope::gui
