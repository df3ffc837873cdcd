#include "gui/lab/map/painting/map_sprites.h"

#include <QPaintEngine>
#include <QPainter>
#include <QtMath>
#include <algorithm>
#include <cmath>

#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

/// Below this radius, simplified shapes are drawn because outlines would hide the fill color.
constexpr double kMinGlyphRadius = 3.2;
/// Below this radius, alive nodes are drawn as squares because a circle would not look round.
constexpr double kMinRoundRadius = 1.6;
constexpr double kArcOffset = 5.5;
constexpr double kMessageSide = 18;

/// Paints a simplified state shape for nodes only a few pixels wide: a dot, triangle, cross, hollow
/// square or ring.
void paintSimplifiedShape(QPainter& painter, const QPointF& c, double r, NodeStyle::Shape shape) {
    const Theme& t = theme();
    painter.setPen(Qt::NoPen);
    switch (shape) {
        case NodeStyle::Shape::Alive:
            painter.setBrush(t.aliveFill);
            if (r < kMinRoundRadius) {
                const double side = std::max(1.0, std::round(1.4 * r));
                painter.fillRect(QRectF(std::floor(c.x()), std::floor(c.y()), side, side),
                                 t.aliveFill);
            } else {
                painter.drawEllipse(c, r * 0.72, r * 0.72);
            }
            return;
        case NodeStyle::Shape::Suspect:
            painter.setBrush(t.suspectFill);
            painter.drawPolygon(QPolygonF{
                {c + QPointF(0, -1.15 * r), c + QPointF(1.15 * r, r), c + QPointF(-1.15 * r, r)}});
            return;
        case NodeStyle::Shape::Dead:
            painter.setPen(QPen(t.deadFill, std::max(1.2, r * 0.7)));
            painter.drawLine(c + QPointF(-r, -r), c + QPointF(r, r));
            painter.drawLine(c + QPointF(r, -r), c + QPointF(-r, r));
            return;
        case NodeStyle::Shape::Left:
            painter.setPen(QPen(t.leftOutline, 1));
            painter.setBrush(Qt::NoBrush);
            painter.drawRect(QRectF(c - QPointF(r, r) * 0.8, QSizeF(r, r) * 1.6));
            return;
        case NodeStyle::Shape::Disputed:
            painter.setPen(QPen(t.disputedOutline, 1));
            painter.setBrush(t.disputedFill);
            painter.drawChord(QRectF(c - QPointF(r, r), QSizeF(r, r) * 2), 90 * 16, 180 * 16);
            return;
        case NodeStyle::Shape::Unknown:
            painter.setPen(QPen(t.leftOutline, 1, Qt::DotLine));
            painter.setBrush(Qt::NoBrush);
            painter.drawEllipse(c, r * 0.8, r * 0.8);
    }
}

void paintPauseBars(QPainter& painter, const QPointF& c, double r, const QColor& color) {
    const double half = r * 0.42;
    painter.setPen(QPen(color, std::max(1.4, r * 0.24), Qt::SolidLine, Qt::FlatCap));
    for (const double x : {-0.24 * r, 0.24 * r}) {
        painter.drawLine(c + QPointF(x, -half), c + QPointF(x, half));
    }
}

void paintMark(QPainter& painter, const QPointF& c, double r, NodeStyle::Mark mark) {
    const Theme& t = theme();
    switch (mark) {
        case NodeStyle::Mark::None:
            return;
        case NodeStyle::Mark::Paused: {
            painter.setPen(QPen(t.surface, 1.2));
            painter.setBrush(t.text2);
            painter.drawEllipse(c, r * 0.62, r * 0.62);
            paintPauseBars(painter, c, r, t.surface);
            return;
        }
        case NodeStyle::Mark::CutOff: {
            const QPointF reach(r * 0.95, -r * 0.95);
            painter.setPen(QPen(t.surface, std::max(2.4, r * 0.5), Qt::SolidLine, Qt::FlatCap));
            painter.drawLine(c - reach, c + reach);
            painter.setPen(QPen(t.text, std::max(1.2, r * 0.16), Qt::SolidLine, Qt::RoundCap));
            painter.drawLine(c - reach * 1.15, c + reach * 1.15);
            return;
        }
        case NodeStyle::Mark::Slow: {
            const double width = std::max(1.2, r * 0.2);
            painter.setPen(QPen(t.surface, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
            painter.setBrush(Qt::NoBrush);
            painter.drawPolyline(
                QPolygonF{{c + QPointF(0, -0.55 * r), c, c + QPointF(0.42 * r, 0.22 * r)}});
            return;
        }
        case NodeStyle::Mark::Gone:
            painter.setPen(Qt::NoPen);
            painter.setBrush(t.surface);
            painter.drawEllipse(c, r * 0.58, r * 0.58);
    }
}

void paintSuspicionDot(QPainter& painter, const QPointF& c, double r, NodeStyle::SuspicionDot pip) {
    if (pip == NodeStyle::SuspicionDot::None) {
        return;
    }
    const Theme& t = theme();
    const double size = std::clamp(r * 0.36, 1.4, 4.0);
    painter.setPen(QPen(t.surface, r < 4 ? 0.6 : 1.4));
    painter.setBrush(pip == NodeStyle::SuspicionDot::Suspect ? t.suspectFill : t.deadFill);
    painter.drawEllipse(c + QPointF(r, -r) * 0.78, size, size);
}

}  // namespace

void paintNode(QPainter& painter, const QPointF& center, double radius, const NodeStyle& style) {
    painter.setRenderHint(QPainter::Antialiasing);
    const bool isFailing =
        style.shape == NodeStyle::Shape::Suspect || style.shape == NodeStyle::Shape::Dead;
    const double r = radius * (isFailing ? 1.1 : 1.0);
    if (radius < kMinGlyphRadius) {
        paintSimplifiedShape(painter, center, r, style.shape);
    } else {
        const double side = 2 * (r + 0.8);
        paintGlyph(painter, QRectF(center - QPointF(side, side) / 2, QSizeF(side, side)),
                   severityGlyph(style.shape));
        paintMark(painter, center, radius, style.mark);
    }
    if (style.isExternal) {
        painter.setPen(QPen(theme().accent, radius < kMinGlyphRadius ? 1 : 1.6));
        painter.setBrush(Qt::NoBrush);
        const double side = 2 * radius + 5;
        painter.drawRoundedRect(QRectF(center - QPointF(side, side) / 2, QSizeF(side, side)), 3, 3);
    }
    paintSuspicionDot(painter, center, radius, style.suspicionDot);
}

bool isVectorPainter(const QPainter& painter) {
    return painter.paintEngine()->type() == QPaintEngine::SVG;
}

void MapSprites::prepare(double radius, double cell, double devicePixelRatio, bool round) {
    const bool same = std::abs(radius - m_radius) < 0.01 && std::abs(cell - m_cell) < 0.01 &&
                      devicePixelRatio == m_ratio && round == m_round && m_dark == theme().isDark;
    if (!same) {
        clear();
        m_radius = radius;
        m_cell = cell;
        m_ratio = devicePixelRatio;
        m_round = round;
        m_dark = theme().isDark;
    }
}

void MapSprites::clear() {
    m_nodes.clear();
    m_messages.clear();
    m_arcs.clear();
}

QPixmap MapSprites::makeBlankPixmap(double side) const {
    const int pixels = static_cast<int>(std::max(1.0, std::floor(side * m_ratio)));
    QPixmap pixmap(pixels, pixels);
    pixmap.setDevicePixelRatio(m_ratio);
    pixmap.fill(Qt::transparent);
    return pixmap;
}

double MapSprites::spriteSize(const NodeStyle& style) const {
    return m_round ? 2 * m_radius + (style.selected ? 30 : 12) : m_cell;
}

/// Paints a node with its background. In a ring layout, a selected node has a disc behind it. In a
/// grid layout, its cell is highlighted.
void MapSprites::paintNodeSprite(QPainter& painter, const QRectF& area,
                                 const NodeStyle& style) const {
    painter.setRenderHint(QPainter::Antialiasing);
    const QPointF center = area.center();
    if (style.selected) {
        painter.setPen(QPen(theme().focus, m_round ? 2 : 1));
        painter.setBrush(theme().selection);
        if (m_round) {
            painter.drawEllipse(center, m_radius + 13, m_radius + 13);
        } else {
            painter.drawRect(area.adjusted(0.5, 0.5, -0.5, -0.5));
        }
    } else if (m_round && m_radius > 4) {
        // Paint a background disc so that lines appear to pass behind the node.
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().surface);
        painter.drawEllipse(center, m_radius + 2, m_radius + 2);
    }
    paintNode(painter, center, m_radius, style);
}

const QPixmap& MapSprites::nodeSprite(const NodeStyle& style) {
    QPixmap& sprite = m_nodes[style.key()];
    if (sprite.isNull()) {
        sprite = makeBlankPixmap(spriteSize(style));
        QPainter painter(&sprite);
        paintNodeSprite(painter, QRectF(QPointF(), sprite.deviceIndependentSize()), style);
    }
    return sprite;
}

void MapSprites::drawNode(QPainter& painter, const QPointF& center, const NodeStyle& style) {
    if (isVectorPainter(painter)) {
        const double side = spriteSize(style);
        paintNodeSprite(painter, QRectF(center - QPointF(side, side) / 2, QSizeF(side, side)),
                        style);
    } else {
        draw(painter, center, nodeSprite(style));
    }
}

void MapSprites::drawMessage(QPainter& painter, const QPointF& center, MessageStyle style,
                             double angle, double size) {
    if (isVectorPainter(painter)) {
        paintMessage(painter, center, style, angle, size);
    } else {
        draw(painter, center, messageSprite(style, angle, size));
    }
}

void MapSprites::drawArc(QPainter& painter, const QPointF& center, double fraction) {
    if (isVectorPainter(painter)) {
        paintArc(painter, center, std::clamp(fraction, 0.0, 1.0));
    } else {
        draw(painter, center, arcSprite(fraction));
    }
}

const QPixmap& MapSprites::messageSprite(MessageStyle style, double angle, double size) {
    if (size != m_messageSize) {
        m_messages.clear();
        m_messageSize = size;
    }
    const bool turns = style != MessageStyle::Gossip && style != MessageStyle::Ping &&
                       style != MessageStyle::Indirect;
    const double turn = angle / (2 * M_PI) * kDirections;
    const int step = turns ? ((qRound(turn) % kDirections) + kDirections) % kDirections : 0;
    QPixmap& sprite = m_messages[static_cast<int>(style) * kDirections + step];
    if (sprite.isNull()) {
        sprite = makeBlankPixmap(kMessageSide * size);
        QPainter painter(&sprite);
        paintMessage(painter, QRectF(QPointF(), sprite.deviceIndependentSize()).center(), style,
                     2 * M_PI * step / kDirections, size);
    }
    return sprite;
}

const QPixmap& MapSprites::arcSprite(double fraction) {
    const int step = std::clamp(qRound(fraction * kArcSteps), 0, kArcSteps);
    QPixmap& sprite = m_arcs[step];
    if (sprite.isNull()) {
        sprite = makeBlankPixmap(2 * (m_radius + kArcOffset) + 4);
        QPainter painter(&sprite);
        paintArc(painter, QRectF(QPointF(), sprite.deviceIndependentSize()).center(),
                 static_cast<double>(step) / kArcSteps);
    }
    return sprite;
}

void MapSprites::paintArc(QPainter& painter, const QPointF& center, double fraction) const {
    const double reach = m_radius + kArcOffset;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().grid, 1.6));
    painter.drawEllipse(center, reach, reach);
    painter.setPen(QPen(theme().control, 1.6, Qt::SolidLine, Qt::FlatCap));
    // The arc shows the remaining time. One end stays at 12 o'clock, and the other end moves
    // clockwise toward it as time runs out.
    painter.drawArc(QRectF(center - QPointF(reach, reach), QSizeF(2 * reach, 2 * reach)), 16 * 90,
                    qRound(16 * 360 * fraction));
}

QRectF MapSprites::targetRect(const QPointF& center, const QPixmap& sprite) const {
    const QSizeF size = sprite.deviceIndependentSize();
    const QPointF corner = center - QPointF(size.width(), size.height()) / 2;
    return {QPointF(std::round(corner.x() * m_ratio), std::round(corner.y() * m_ratio)) / m_ratio,
            size};
}

void MapSprites::draw(QPainter& painter, const QPointF& center, const QPixmap& sprite) const {
    painter.drawPixmap(targetRect(center, sprite).topLeft(), sprite);
}

}  // namespace swimscope::gui
