#pragma once

#include <QAbstractScrollArea>
#include <QPixmap>
#include <memory>
#include <optional>
#include <set>

#include "gui/lab/space_time/space_time_paint.h"

namespace swimscope::gui {

class LabModel;

/// Space-time diagram with one horizontal lane per node and one arrow per message. It displays the
/// messages recorded in a time window and requests a new window when the user pans or zooms. Kept
/// as one class because painting, input and accessibility share the same geometry.
class SpaceTimeChart final : public QAbstractScrollArea {
    Q_OBJECT

public:
    static constexpr base::Duration kMinWindow = std::chrono::milliseconds(50);
    static constexpr base::Duration kMaxWindow = std::chrono::seconds(60);

    explicit SpaceTimeChart(LabModel& model, QWidget* parent = nullptr);

    void setTrace(std::shared_ptr<const sim::MessageTrace> trace);
    const sim::MessageTrace& trace() const { return *m_trace; }
    const TraceLayout& traceLayout() const { return m_traceLayout; }
    void setLaneFilter(LaneFilter choice);
    LaneFilter laneFilter() const { return m_laneFilter; }
    void setMessageStyleVisible(MessageStyle style, bool state);
    bool isMessageStyleVisible(MessageStyle style) const { return !m_hidden.contains(style); }
    void setWindow(base::Instant from, base::Duration width);
    base::Instant windowStart() const { return m_windowStart; }
    base::Duration windowDuration() const { return m_windowDuration; }

    SpaceTimeScale scale() const;
    int currentLane() const { return m_lane; }
    void setCurrentLane(int lane);
    /// Returns the index into traceLayout().arrows of the arrow near `point`, or -1.
    int arrowAt(const QPointF& point) const;
    int currentArrow() const { return m_arrow; }
    /// Highlights an arrow as if it were hovered. Pass -1 for none.
    void setCurrentArrow(int arrow);
    QString laneDescription(int lane) const;
    /// Returns a lane's rectangle in widget coordinates.
    QRect laneRect(int lane) const;

Q_SIGNALS:
    /// Emitted when the user pans or zooms to another time window.
    void windowRequested(swimscope::base::Instant from, swimscope::base::Duration width);
    /// Emitted when the user asks to return to the run's current time.
    void goToCurrentTimeRequested();
    void traceLayoutChanged();

protected:
    bool viewportEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// Discards the cached pixmap, which holds everything except the playhead and the highlighted
    /// arrow.
    void invalidateCache();
    void renderStaticLayerCache();
    void paintStaticLayer(QPainter& painter) const;
    SpaceTimeScene scene() const;
    QRectF plotRect() const;
    double nameColumnWidth() const;
    double laneHeight() const;
    void rebuildTraceLayout();
    void updateScrollBar();
    void pan(double fraction);
    void zoomAround(double x, double factor);
    void requestWindow(base::Instant from, base::Duration width);
    void updateHover(const QPointF& point);
    bool handleKey(int key);
    void updateAccessibleText();

    LabModel& m_model;
    std::shared_ptr<const sim::MessageTrace> m_trace;
    TraceLayout m_traceLayout;
    LaneFilter m_laneFilter = LaneFilter::Participants;
    std::set<MessageStyle> m_hidden;
    base::Instant m_windowStart{};
    base::Duration m_windowDuration = std::chrono::seconds(3);
    QPixmap m_cache;
    int m_lane = -1;
    int m_arrow = -1;
    bool m_onAxis = false;
    std::optional<QPointF> m_dragStart;
    base::Instant m_dragStartTime{};
};

}  // namespace swimscope::gui
