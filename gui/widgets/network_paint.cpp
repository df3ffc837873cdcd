#include "gui/widgets/network_paint.h"

#include <QFontMetricsF>
#include <QPainter>
#include <algorithm>

namespace swimscope::gui {
namespace {

/// Returns the middle of the head's base. `angle` is in degrees.
QPointF paintArrowhead(QPainter& painter, const QPointF& tip, double angle, double length,
                       const QColor& color) {
    QPolygonF head{tip};
    for (const double turn : {160, 200}) {
        head << tip + QLineF::fromPolar(length, angle + turn).p2();
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(head);
    return (head[1] + head[2]) / 2;
}

}  // namespace

void paintNodeBody(QPainter& painter, const QPointF& center, double radius,
                   const NodeStyle& style) {
    painter.setPen(QPen(style.outline, 2, style.isDashed ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(style.fill);
    painter.drawEllipse(center, radius, radius);
}

void paintNodeSelection(QPainter& painter, const QPointF& center, double radius,
                        const QColor& color) {
    constexpr double kGap = 5;
    painter.setPen(QPen(color, 3));
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(center, radius + kGap, radius + kGap);
}

void paintTimerRing(QPainter& painter, const QPointF& center, double radius, double remaining,
                    const QColor& color) {
    constexpr int kFullTurn = 360 * 16;
    constexpr double kWidth = 4;
    constexpr double kTrackOpacity = 0.25;
    const QRectF ring(center - QPointF(radius, radius), center + QPointF(radius, radius));
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(withOpacity(color, kTrackOpacity), kWidth));
    painter.drawEllipse(ring);
    painter.setPen(QPen(color, kWidth, Qt::SolidLine, Qt::RoundCap));
    painter.drawArc(ring, kFullTurn / 4, qRound(kFullTurn * std::clamp(remaining, 0.0, 1.0)));
}

void paintArrow(QPainter& painter, const QLineF& line, const QColor& color, double width) {
    const QPointF end = paintArrowhead(painter, line.p2(), line.angle(), 8 + 4 * width, color);
    painter.setPen(QPen(color, width));
    painter.drawLine(line.p1(), end);
}

void paintCross(QPainter& painter, const QPointF& center, double size, const QColor& color) {
    painter.setPen(QPen(color, size / 2, Qt::SolidLine, Qt::RoundCap));
    for (const QPointF arm : {QPointF(size, size), QPointF(size, -size)}) {
        painter.drawLine(center - arm, center + arm);
    }
}

void paintBrokenLink(QPainter& painter, const QLineF& line, const BrokenLinkStyle& style) {
    constexpr double kHeadLength = 10;
    QPen pen(style.color, 1.5);
    pen.setDashPattern({2, 3});
    painter.setPen(pen);
    painter.drawLine(line);
    paintCross(painter, line.pointAt(style.crossPosition), style.crossSize, style.color);
    if (style.arrows != BrokenLinkStyle::Arrows::None) {
        paintArrowhead(painter, line.pointAt(1), line.angle(), kHeadLength, style.color);
    }
    if (style.arrows == BrokenLinkStyle::Arrows::Both) {
        paintArrowhead(painter, line.pointAt(0), line.angle() + 180, kHeadLength, style.color);
    }
}

void paintPacketDot(QPainter& painter, const QPointF& center, double radius, const QColor& color) {
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(center, radius, radius);
}

QSizeF measurePacketPill(const QString& label, const QFont& font) {
    const QFontMetricsF metrics(font);
    return {metrics.horizontalAdvance(label) + metrics.height(), metrics.height() + 3};
}

void paintPacketPill(QPainter& painter, const QRectF& rect, const QString& label,
                     const PacketStyle& style) {
    painter.setPen(style.isOutlined ? style.color : style.background);
    painter.setBrush(style.isOutlined ? style.background : style.color);
    painter.drawRoundedRect(rect, rect.height() / 2, rect.height() / 2);
    painter.setFont(style.font);
    painter.drawText(rect, Qt::AlignCenter | Qt::TextDontClip, label);
}

QColor withOpacity(QColor color, double opacity) {
    color.setAlphaF(static_cast<float>(opacity));
    return color;
}

}  // namespace swimscope::gui
