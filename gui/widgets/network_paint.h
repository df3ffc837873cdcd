#pragma once

#include <QColor>
#include <QFont>
#include <QLineF>
#include <QPainterPath>
#include <QString>

class QPainter;

/// The shapes that the cluster map and the lab share. The functions change the painter's pen, brush
/// and font. They neither clip nor read the current theme, so they also work for SVG export.
namespace swimscope::gui {

struct NodeStyle {
    QColor fill;
    QColor outline;
    /// For a node that is not running.
    bool isDashed = false;
};
void paintNodeBody(QPainter& painter, const QPointF& center, double radius, const NodeStyle& style);
/// Paints a ring around a node of the given radius.
void paintNodeSelection(QPainter& painter, const QPointF& center, double radius,
                        const QColor& color);
/// Paints a countdown ring. `remaining` runs from 1 to 0.
void paintTimerRing(QPainter& painter, const QPointF& center, double radius, double remaining,
                    const QColor& color);

void paintArrow(QPainter& painter, const QLineF& line, const QColor& color, double width);
/// Paints the mark of a loss. `size` is half of its width.
void paintCross(QPainter& painter, const QPointF& center, double size, const QColor& color);

struct BrokenLinkStyle {
    enum class Arrows { None, Forward, Both };

    QColor color;
    Arrows arrows = Arrows::None;
    double crossSize = 4;
    /// From 0 at the start of the link to 1 at its end.
    double crossPosition = 0.5;
};
void paintBrokenLink(QPainter& painter, const QLineF& line, const BrokenLinkStyle& style);

void paintPacketDot(QPainter& painter, const QPointF& center, double radius, const QColor& color);

struct PacketStyle {
    QColor color;
    QColor background;
    QFont font;
    bool isOutlined = false;
};
QSizeF measurePacketPill(const QString& label, const QFont& font);
void paintPacketPill(QPainter& painter, const QRectF& rect, const QString& label,
                     const PacketStyle& style);

QColor withOpacity(QColor color, double opacity);

}  // namespace swimscope::gui
