#pragma once

#include <QHash>
#include <QPixmap>
#include <QRectF>

#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/message_glyph.h"

namespace swimscope::gui {

/// Cache of pre-rendered pixmaps for nodes, messages (per direction) and timer arcs (per fraction).
/// Copying pixmaps is fast enough to draw ten thousand nodes per frame.
class MapSprites {
public:
    static constexpr int kDirections = 32;
    static constexpr int kArcSteps = 60;

    /// Clears the cache if the node size, device pixel ratio or theme has changed.
    void prepare(double radius, double cell, double devicePixelRatio, bool round);
    /// Clears the cache. Call this when the theme or zoom changes.
    void clear();

    const QPixmap& nodeSprite(const NodeStyle& style);
    /// Returns the sprite for a message moving in direction `angle`, in radians.
    const QPixmap& messageSprite(MessageStyle style, double angle, double size);
    /// Returns the sprite for a timer arc with the given remaining fraction (0 to 1).
    const QPixmap& arcSprite(double fraction);
    /// Draws the node's sprite at `center`. On a vector device, paints the shapes directly instead.
    void drawNode(QPainter& painter, const QPointF& center, const NodeStyle& style);
    void drawMessage(QPainter& painter, const QPointF& center, MessageStyle style, double angle,
                     double size);
    void drawArc(QPainter& painter, const QPointF& center, double fraction);
    /// Returns the sprite's rectangle around `center`, aligned to device pixels so that copying is
    /// fast and sharp.
    QRectF targetRect(const QPointF& center, const QPixmap& sprite) const;
    void draw(QPainter& painter, const QPointF& center, const QPixmap& sprite) const;

private:
    QPixmap makeBlankPixmap(double side) const;
    double spriteSize(const NodeStyle& style) const;
    void paintNodeSprite(QPainter& painter, const QRectF& area, const NodeStyle& style) const;
    void paintArc(QPainter& painter, const QPointF& center, double fraction) const;

    double m_messageSize = 1;
    double m_radius = 0;
    double m_cell = 0;
    double m_ratio = 1;
    bool m_round = true;
    bool m_dark = false;
    QHash<int, QPixmap> m_nodes;
    QHash<int, QPixmap> m_messages;
    QHash<int, QPixmap> m_arcs;
};

/// Returns true if the painter produces vector output (SVG) rather than pixels.
bool isVectorPainter(const QPainter& painter);
/// Paints a node's state symbol and the overlay for an injected fault, without any selection
/// background. Adds a small dot if this node's member list shows the selected node as suspect or
/// dead.
void paintNode(QPainter& painter, const QPointF& center, double radius, const NodeStyle& style);

}  // namespace swimscope::gui
