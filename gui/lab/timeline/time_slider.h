#pragma once

#include <QWidget>
#include <memory>
#include <optional>
#include <vector>

#include "gui/lab/timeline/time_requests.h"
#include "gui/lab/timeline/time_scale.h"

class QPainter;

namespace swimscope::gui {

class LabModel;

/// Timeline slider that shows the simulated range, the event marks and the current time. Clicking
/// or dragging seeks, with a preview of the time under the mouse.
class TimeSlider final : public QWidget {
    Q_OBJECT

public:
    explicit TimeSlider(LabModel& model, QWidget* parent = nullptr);
    /// Sets the step unit for the arrow keys.
    void setUnit(TimeRequests::Unit unit) { m_unit = unit; }
    const TimeScale& scale() const { return m_scale; }
    const std::vector<MarkCluster>& markClusters() const { return m_clusters; }
    LabModel& model() const { return m_model; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void onFrame();
    /// Recomputes the scale and mark groups. Returns true if they changed.
    bool updateScale();
    void updateAccessibleText();
    QString toolTipAt(double x) const;
    double handleX() const;
    void paintGroove(QPainter& painter) const;
    void paintTicks(QPainter& painter) const;
    void paintMarks(QPainter& painter) const;

    LabModel& m_model;
    TimeRequests m_requests;
    TimeRequests::Unit m_unit = TimeRequests::Unit::Event;
    TimeScale m_scale;
    std::shared_ptr<const std::vector<sim::TimelineMark>> m_marks;
    std::vector<MarkCluster> m_clusters;
    /// X coordinate of the mouse, or empty if it is not over the slider.
    std::optional<double> m_hoverX;
    bool m_dragging = false;
    double m_paintedNowX = -1;
    double m_paintedEndX = -1;
};

}  // namespace swimscope::gui
