#include "gui/lab/map/painting/map_messages.h"

#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <array>
#include <cmath>

#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

constexpr double kBend = 0.38;
constexpr double kTail = 0.28;
constexpr double kHitRadius = 10;
/// The full path from sender to receiver is drawn only while at most this many messages are
/// visible. More paths would be unreadable, and one path takes as long to paint as fifty message
/// glyphs.
constexpr std::size_t kMaxFullPaths = 24;
/// If more than this many messages are visible, the trail behind each message is drawn as a thin
/// line without antialiasing.
constexpr std::size_t kMaxSmoothTails = 120;
constexpr int kPathSegments = 12;
constexpr int kTailSegments = 4;

QColor withOpacity(QColor color, double opacity) {
    color.setAlphaF(static_cast<float>(opacity));
    return color;
}

void drawPathSegment(QPainter& painter, const MessagePath& chord, double from, double to,
                     int segments) {
    std::array<QPointF, kPathSegments + 1> points;
    for (int i = 0; i <= segments; ++i) {
        points[static_cast<std::size_t>(i)] = chord.at(from + (to - from) * i / segments);
    }
    painter.drawPolyline(points.data(), segments + 1);
}

/// Paints the cross that marks where a message was lost.
void paintCross(QPainter& painter, const QPointF& at, double size, double opacity) {
    const double arm = 4.5 * size;
    painter.setPen(
        QPen(withOpacity(theme().error, opacity), 2 * size, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(at - QPointF(arm, arm), at + QPointF(arm, arm));
    painter.drawLine(at - QPointF(arm, -arm), at + QPointF(arm, -arm));
}

}  // namespace

QPointF MessagePath::at(double t) const {
    return from * ((1 - t) * (1 - t)) + control * (2 * t * (1 - t)) + to * (t * t);
}

double MessagePath::angleAt(double t) const {
    const QPointF tangent = (control - from) * (1 - t) + (to - control) * t;
    return std::atan2(tangent.y(), tangent.x());
}

MessagePath makeMessagePath(const MapScene& scene, int from, int to) {
    MessagePath chord{scene.position(from), {}, scene.position(to)};
    const QPointF middle = (chord.from + chord.to) / 2;
    chord.control = middle;
    if (scene.isRing()) {
        // Bend the path toward the center of the ring. A quadratic Bezier curve moves only half as
        // far as its control point, so the visible bend is half of kBend.
        chord.control += (scene.view.toView(scene.layout.center()) - middle) * kBend;
    }
    const double gap = scene.radius() + 2;
    const QPointF out = chord.control - chord.from;
    const QPointF in = chord.to - chord.control;
    const double outLength = std::hypot(out.x(), out.y());
    const double inLength = std::hypot(in.x(), in.y());
    if (outLength > gap && inLength > gap) {
        chord.from += out * (gap / outLength);
        chord.to -= in * (gap / inLength);
    }
    return chord;
}

void paintMessages(QPainter& painter, const MapScene& scene, MapSprites& stamps,
                   const std::vector<VisibleFlight>& flights) {
    struct DrawnMessage {
        MessagePath chord;
        MessageStyle style;
        double progress;
        double cross;
    };
    std::vector<DrawnMessage> drawn;
    drawn.reserve(flights.size());
    for (const VisibleFlight& flight : flights) {
        const int from = scene.indexOf(flight.message.from);
        const int to = scene.indexOf(flight.message.to);
        if (from >= 0 && to >= 0) {
            drawn.push_back({makeMessagePath(scene, from, to), messageStyle(flight.message.kind),
                             flight.progress, flight.crossOpacity});
        }
    }
    painter.setBrush(Qt::NoBrush);
    painter.setRenderHint(QPainter::Antialiasing, drawn.size() <= kMaxSmoothTails);
    if (drawn.size() <= kMaxFullPaths) {
        for (const DrawnMessage& message : drawn) {
            painter.setPen(QPen(withOpacity(messageColor(message.style), 0.2), 1));
            drawPathSegment(painter, message.chord, 0, 1, kPathSegments);
        }
    }
    const bool smooth = drawn.size() <= kMaxSmoothTails;
    for (const DrawnMessage& message : drawn) {
        painter.setPen(
            QPen(withOpacity(messageColor(message.style), smooth ? 0.6 : 0.35), smooth ? 1.6 : 0));
        drawPathSegment(painter, message.chord, std::max(0.0, message.progress - kTail),
                        message.progress, scene.isRing() && smooth ? kTailSegments : 1);
    }
    double size = 0.55;
    if (scene.isRing() && smooth) {
        size = 1;
    } else if (scene.radius() >= 6) {
        size = 0.75;
    }
    for (const DrawnMessage& message : drawn) {
        if (message.cross > 0) {
            paintCross(painter, message.chord.at(message.progress), size, message.cross);
            continue;
        }
        stamps.drawMessage(painter, message.chord.at(message.progress), message.style,
                           message.chord.angleAt(message.progress), size);
    }
}

const VisibleFlight* flightAt(const MapScene& scene, const std::vector<VisibleFlight>& flights,
                              const QPointF& pixel) {
    const VisibleFlight* nearest = nullptr;
    double minimum = kHitRadius;
    for (const VisibleFlight& flight : flights) {
        const int from = scene.indexOf(flight.message.from);
        const int to = scene.indexOf(flight.message.to);
        if (from < 0 || to < 0) {
            continue;
        }
        const QPointF offset = makeMessagePath(scene, from, to).at(flight.progress) - pixel;
        if (const double length = std::hypot(offset.x(), offset.y()); length < minimum) {
            minimum = length;
            nearest = &flight;
        }
    }
    return nearest;
}

}  // namespace swimscope::gui
