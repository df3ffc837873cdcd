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

/// All that a space-time diagram is painted from.
struct SpaceTimeScene {
    const LabModel& model;
    const sim::MessageTrace& trace;
    const TraceLayout& digest;
    SpaceTimeScale scale;
    /// Kinds that are not shown.
    const std::set<MessageStyle>& hidden;
    int currentLane = -1;
    /// Index of an arrow, -1 for none.
    int currentArrow = -1;
    bool focused = false;

    bool isVisible(const TraceArrow& arrow) const {
        return !hidden.contains(messageStyle(trace.messages[arrow.message].kind));
    }
};

QColor arrowColor(const sim::TraceMessage& message);
/// A line with a head; what was lost ends in a cross. `strong`: part of what is told.
void paintArrow(QPainter& painter, const QPointF& start, const QPointF& end,
                const sim::TraceMessage& message, bool strong);
/// The line of a lane that believes so, from `x1` to `x2` at `y`.
void paintStateSegment(QPainter& painter, double x1, double x2, double y,
                       std::optional<swim::State> state, bool absent);

/// Paints in layers from the ground up, each into the rectangle of the lanes.
class SpaceTimePainter {
public:
    SpaceTimePainter(QPainter& painter, const SpaceTimeScene& scene, const QRectF& area)
        : m_painter(painter), m_scene(scene), m_area(area) {}

    /// Of the times, above the lanes.
    void paintAxis(double top);
    void paintProbeBand();
    void paintLanes();
    void paintArrows();
    /// The one that is pointed at, over all the others.
    void paintCurrentArrow();
    void paintNotes();
    void paintPlayhead(double top, base::Instant now);

private:
    void paintLane(int index);
    void paintLaneName(int index);
    void paintNote(const TraceAnnotation& note);
    void paintLabel(const QRectF& box, const QString& text, const QColor& color, bool boxed);
    bool tryReserve(const QRectF& box);

    QPainter& m_painter;
    const SpaceTimeScene& m_scene;
    QRectF m_area;
    /// Where there are words already.
    QList<QRectF> m_occupied;
};

}  // namespace swimscope::gui
