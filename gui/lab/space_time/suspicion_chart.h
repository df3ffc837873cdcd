#pragma once

#include <QWidget>
#include <vector>

#include "gui/models/lab/trace_layout.h"

namespace swimscope::gui {

/// How many nodes doubted somebody over a window of time, as steps.
class SuspicionChart final : public QWidget {
    Q_OBJECT

public:
    explicit SuspicionChart(QWidget* parent = nullptr);
    /// `until`: what is known ends there.
    void setCounts(std::vector<SuspicionCount> counts, base::Instant from, base::Instant to,
                   base::Instant until);
    void setNow(base::Instant now);
    /// The most at once.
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
