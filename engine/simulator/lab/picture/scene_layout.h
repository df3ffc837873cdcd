#pragma once

#include <vector>

#include "engine/simulator/lab/picture/geometry.h"
#include "engine/simulator/lab/scene/scene.h"

namespace swimscope::lab {

/// The shape of a picture. Compact is for a small window, and Tall is for a narrow one. Phone is
/// so small that the values of the nodes also use the strip of the protocol period.
enum class Canvas { Wide, Compact, Tall, Phone };

/// Returns the factor by which a canvas is scaled to fit into `available`.
double findCanvasScale(Canvas canvas, Size available);
/// Returns the wide canvas, which has the most room for packets, as long as its text is legible.
/// Otherwise returns the canvas with the largest text. Only a phone's width gets Canvas::Phone.
Canvas chooseCanvas(Size available);

/// The positions of the nodes, which depend only on their number. Coordinates are those of the
/// canvas, before it is scaled to the available space.
class SceneLayout {
public:
    /// Maximum number of nodes that have their values beside them, and that have names.
    static constexpr std::size_t kMaxNodesWithValues = 6;
    static constexpr std::size_t kMaxNodesWithNames = 40;

    SceneLayout(Canvas canvas, std::size_t nodeCount);

    Canvas canvas() const { return m_canvas; }
    Size size() const { return m_size; }
    /// Returns the part of the canvas without the strip at the bottom for the protocol period.
    Rect clusterArea() const;
    double radius() const { return m_radius; }
    /// Returns the origin for an unknown host.
    Point position(HostId host) const;
    Point center() const { return m_center; }
    /// Returns the line between the edges of two nodes.
    Segment findPath(HostId from, HostId to) const;

    /// Returns the height that the values of one node may use.
    double maxValuesHeight() const;
    /// Return the places of a node's values and of its status, on sides that have no arrows.
    Rect placeValues(HostId host, Size size) const;
    Rect placeStatus(HostId host, Size size) const;
    /// Returns the place of a node's glyph: on the node's edge if it has values, or else outside
    /// the ring.
    Rect placeGlyph(HostId host) const;

private:
    bool hasValuesAtSides() const {
        return m_canvas == Canvas::Wide || m_canvas == Canvas::Compact;
    }
    Rect placeBeside(HostId host, Size size, double gap) const;
    Rect placeAboveOrBelow(HostId host, Size size, double gap) const;
    Rect moveIntoArea(Rect rect) const;

    Canvas m_canvas;
    Size m_size;
    std::vector<Point> m_positions;
    Point m_center;
    double m_radius = 0;
    double m_glyphSize = 22;
};

}  // namespace swimscope::lab
