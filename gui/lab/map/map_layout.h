#pragma once

#include <QPointF>
#include <QPolygonF>
#include <QRectF>
#include <QSizeF>
#include <QString>
#include <vector>

namespace swimscope::gui {

enum class MapShape { Ring, Zones, Matrix };

/// A group of nodes drawn together, identified by their indexes in the frame.
struct MapZone {
    QString title;
    std::vector<int> nodes;
};

/// Computes node positions on the map and performs hit testing. Coordinates are pixels at zoom 1,
/// and nodes are zero-based indexes. A uniform grid keeps lookup cost independent of the node
/// count.
class MapLayout {
public:
    static constexpr int kMaxRingNodes = 400;
    static constexpr int kMaxZoneNodes = 5000;
    /// Largest ring in which every node gets a label.
    static constexpr int kMaxLabeledNodes = 60;

    enum class Direction { Left, Right, Up, Down };

    /// Returns the best shape for `count` nodes.
    static MapShape defaultShape(int count);
    /// Returns true if `shape` can show `count` nodes distinguishably.
    static bool canFit(MapShape shape, int count);
    /// Groups nodes by the name prefix before the number ("web-07", "db-3"). If that gives no
    /// useful groups, uses blocks of 100.
    static std::vector<MapZone> groupIntoZones(const std::vector<QString>& names);

    void arrangeRing(int count, const QSizeF& area, double labelWidth);
    void arrangeZones(const std::vector<MapZone>& zones, const QSizeF& area, double titleHeight);
    void arrangeMatrix(int count, const QSizeF& area);

    MapShape shape() const { return m_shape; }
    int count() const { return static_cast<int>(m_positions.size()); }
    bool empty() const { return m_positions.empty(); }
    const QPointF& position(int node) const { return m_positions[static_cast<std::size_t>(node)]; }
    /// Returns the radius of a node's symbol.
    double radius() const { return m_radius; }
    /// Returns the distance between adjacent nodes.
    double pitch() const { return m_pitch; }
    /// Returns the side length of the square reserved for each node in a grid layout.
    double cellSize() const { return m_nodeCellSize; }
    /// Returns the rectangle that contains all nodes and their labels.
    const QRectF& bounds() const { return m_bounds; }
    /// Returns the center of the ring.
    const QPointF& center() const { return m_center; }
    double ringRadius() const { return m_ringRadius; }
    /// A zone title and its position (left edge, baseline).
    struct Title {
        QString text;
        QPointF position;
    };
    const std::vector<Title>& titles() const { return m_titles; }

    /// Returns the nearest node whose symbol is within `slack` of the position, or -1.
    int nodeAt(const QPointF& pos, double slack = 2) const;
    std::vector<int> nodesInside(const QPolygonF& area) const;
    /// Returns the node that an arrow key moves to, or `node` itself if there is none in that
    /// direction. In a ring, Right and Down move clockwise.
    int neighbor(int node, Direction direction) const;

private:
    void clear(MapShape shape, std::size_t count);

    MapShape m_shape = MapShape::Ring;
    std::vector<QPointF> m_positions;
    double m_radius = 10;
    double m_pitch = 24;
    double m_nodeCellSize = 24;
    QRectF m_bounds;
    QPointF m_center;
    double m_ringRadius = 0;
    std::vector<Title> m_titles;
};

}  // namespace swimscope::gui
