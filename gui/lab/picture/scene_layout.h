#pragma once

#include <QLineF>
#include <QPolygonF>
#include <QRectF>

#include "engine/lab/scene/scene.h"

namespace swimscope::gui {

/// The shape of a picture. Compact is for a small window, and Tall is for a phone.
enum class Canvas { Wide, Compact, Tall };

/// Returns the factor by which a canvas is scaled to fit into `available`.
double findCanvasScale(Canvas canvas, const QSizeF& available);

/// The positions of the nodes, which depend only on their number. Coordinates are those of the
/// canvas, before it is scaled to the available space.
class SceneLayout {
public:
    /// Maximum number of nodes that have their values beside them, and that have names.
    static constexpr std::size_t kMaxNodesWithValues = 6;
    static constexpr std::size_t kMaxNodesWithNames = 40;

    SceneLayout(Canvas canvas, std::size_t nodeCount);

    Canvas canvas() const { return m_canvas; }
    QSizeF size() const { return m_size; }
    /// Returns the part of the canvas without the strip at the bottom for the protocol period.
    QRectF clusterArea() const;
    double radius() const { return m_radius; }
    QPointF position(lab::HostId host) const { return m_positions.value(host - 1); }
    QPointF center() const { return m_center; }
    /// Returns the line between the edges of two nodes.
    QLineF findPath(lab::HostId from, lab::HostId to) const;

    /// Returns the height that the values of one node may use.
    double maxValuesHeight() const;
    /// Return the places of a node's values and of its status, on sides that have no arrows.
    QRectF placeValues(lab::HostId host, const QSizeF& size) const;
    QRectF placeStatus(lab::HostId host, const QSizeF& size) const;
    /// Returns the place of a node's glyph: on the node's edge if it has values, or else outside
    /// the ring.
    QRectF placeGlyph(lab::HostId host) const;

private:
    QRectF placeBeside(lab::HostId host, const QSizeF& size, double gap) const;
    QRectF placeAboveOrBelow(lab::HostId host, const QSizeF& size, double gap) const;
    QRectF moveIntoArea(QRectF rect) const;

    Canvas m_canvas;
    QSizeF m_size;
    QPolygonF m_positions;
    QPointF m_center;
    double m_radius = 0;
    double m_glyphSize = 22;
};

}  // namespace swimscope::gui
