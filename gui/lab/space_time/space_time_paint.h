#pragma once

#include <QList>
#include <QRectF>
#include <set>

#include "gui/lab/map/painting/message_glyph.h"
#include "gui/lab/space_time/space_time_scale.h"
#include "gui/models/lab/trace_layout.h"

class QPainter;

namespace swimscope::gui {

class LabModel;

/// Input data for painting a space-time diagram.
struct SpaceTimeScene {
    const LabModel& model;
    const sim::MessageTrace& trace;
    const TraceLayout& traceLayout;
    SpaceTimeScale scale;
    /// Message styles that the user has filtered out.
    const std::set<MessageStyle>& hidden;
    int currentLane = -1;
    /// Index of the highlighted arrow, or -1.
    int currentArrow = -1;
    bool focused = false;

    bool isVisible(const TraceArrow& arrow) const {
        return !hidden.contains(messageStyle(trace.messages[arrow.message].kind));
    }
    /// Returns the index into `traceLayout.arrows` of the visible arrow near `point`, or -1.
    int arrowAt(const QPointF& point) const;
};

QColor arrowColor(const sim::TraceMessage& message);
/// Paints a message arrow, ending in a cross if the message was lost. `strong` draws a thicker
/// line, for messages that concern the node on which the diagram focuses.
void paintArrow(QPainter& painter, const QPointF& start, const QPointF& end,
                const sim::TraceMessage& message, bool strong);
/// Paints part of a node's horizontal line (lane), from `x1` to `x2` at `y`. The diagram focuses on
/// one node. The line style shows `state`, which is that node's state in the member list of the
/// lane's node.
void paintStateSegment(QPainter& painter, double x1, double x2, double y,
                       std::optional<swim::State> state, bool absent);

/// Paints the layers of a space-time diagram into the lane area. Call the methods in back-to-front
/// order.
class SpaceTimePainter {
public:
    SpaceTimePainter(QPainter& painter, const SpaceTimeScene& scene, const QRectF& area)
        : m_painter(painter), m_scene(scene), m_area(area) {}

    /// Paints the time axis above the lanes.
    void paintAxis(double top);
    void paintProbeBand();
    void paintLanes();
    void paintArrows();
    /// Paints the highlighted arrow on top of the others.
    void paintCurrentArrow();
    void paintAnnotations();
    void paintPlayhead(double top, base::Instant now);

private:
    void paintLane(int index);
    void paintLaneName(int index);
    void paintAnnotation(const TraceAnnotation& note);
    void paintLabel(const QRectF& box, const QString& text, const QColor& color, bool boxed);
    bool tryReserveLabelRect(const QRectF& box);

    QPainter& m_painter;
    const SpaceTimeScene& m_scene;
    QRectF m_area;
    /// Rectangles already occupied by text.
    QList<QRectF> m_occupied;
};

}  // namespace swimscope::gui
