#pragma once

#include <QAbstractScrollArea>
#include <QPixmap>
#include <memory>
#include <set>

#include "gui/lab/space_time/space_time_input.h"
#include "gui/lab/space_time/space_time_paint.h"

namespace swimscope::gui {

class LabModel;

/// Space-time diagram with one horizontal lane per node and one arrow per message. It displays the
/// messages recorded in a time window. SpaceTimeInput handles the mouse and the keyboard.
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
    void setWindow(base::Instant from, base::Duration width);
    base::Instant windowStart() const { return m_windowStart; }
    base::Duration windowDuration() const { return m_windowDuration; }

    SpaceTimeInput& input() { return m_input; }
    /// Returns the displayed state. The result is valid until the chart changes.
    SpaceTimeScene scene() const;
    SpaceTimeScale scale() const;
    /// Returns the area of the lanes, without the time axis and the node names.
    QRectF plotRect() const;
    void setCurrentLane(int lane);
    /// Highlights an arrow as if it were hovered. Pass -1 for none.
    void setCurrentArrow(int arrow);

Q_SIGNALS:
    void traceLayoutChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    /// Discards the cached pixmap, which holds everything except the playhead and the highlighted
    /// arrow.
    void invalidateCache();
    void paintStaticLayer(QPainter& painter) const;
    double laneHeight() const;
    void rebuildTraceLayout();
    void updateScrollBar();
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
    SpaceTimeInput m_input;
};

}  // namespace swimscope::gui
