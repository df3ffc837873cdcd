#pragma once

#include <QObject>
#include <QPointF>
#include <optional>

#include "engine/base/time.h"

class QHelpEvent;
class QWheelEvent;

namespace swimscope::gui {

class LabModel;
class SpaceTimeChart;

/// Mouse and keyboard handler for the space-time diagram: pans, zooms, seeks, selects lanes and
/// shows tooltips.
class SpaceTimeInput final : public QObject {
    Q_OBJECT

public:
    /// Installs the handler as an event filter on `chart` and its viewport.
    SpaceTimeInput(SpaceTimeChart& chart, LabModel& model);

Q_SIGNALS:
    /// Emitted when the user pans or zooms to another time window.
    void windowRequested(swimscope::base::Instant from, swimscope::base::Duration width);
    /// Emitted when the user asks to return to the run's current time.
    void goToCurrentTimeRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// Pointer position and window start at the time of a button press.
    struct Press {
        QPointF position;
        base::Instant windowStart;
    };

    bool handleKey(int key);
    void handleMove(const QPointF& point);
    void handleRelease(const QPointF& point);
    void handleWheel(const QWheelEvent& event);
    void showToolTip(const QHelpEvent& event);
    bool isOnAxis(const QPointF& point) const;
    /// Moves the window to `from` plus `fraction` of the window's duration.
    void pan(base::Instant from, double fraction);
    void zoomAround(double x, double factor);
    void requestTimeRange(base::Instant from, base::Duration width);

    SpaceTimeChart& m_chart;
    LabModel& m_model;
    std::optional<Press> m_press;
};

}  // namespace swimscope::gui
