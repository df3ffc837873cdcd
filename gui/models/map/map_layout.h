#pragma once

#include <QLineF>
#include <QList>
#include <QRectF>
#include <functional>
#include <optional>

#include "gui/models/map/map_snapshot.h"

/// The geometry of the map. Lengths are in pixels at 100% zoom.
namespace swimscope::gui {

constexpr double kMapLineHeight = 15;
constexpr QSizeF kMapCaptionSize(112, 2 * kMapLineHeight);

struct MapMetrics {
    QSizeF size;
    /// Width of the text in the center.
    double centerTextWidth = 0;
    /// Return the width of a node's name and of a group's title.
    std::function<double(const QString&)> measureName;
    std::function<double(const QString&)> measureTitle;
};

struct PlacedNode {
    int node = 0;
    QRectF body;
    /// Empty for a square.
    QRectF label{};
    Qt::Alignment alignment = Qt::AlignLeft;
};

struct PlacedGroup {
    MapGroup group;
    QRectF title{};
    /// The center line of the group's band in the ring.
    QList<QPointF> arc{};
    /// The group's area outside the ring.
    QRectF card{};
    /// In a summary: the bar and the text of the counts, and the note about unlisted nodes.
    QRectF bar{};
    QRectF counts{};
    QRectF note{};
    int unlistedCount = 0;
};

/// A quadratic Bézier curve from the edge of one node to the edge of another.
struct MapRoute {
    QPointF from;
    QPointF control;
    QPointF to;

    /// `t` runs from 0 to 1.
    QPointF pointAt(double t) const;
    /// Returns a unit vector.
    QPointF directionAt(double t) const;
};

struct MapLayout {
    enum class Form {
        /// Labeled nodes on an ellipse.
        Ring,
        /// A card for each group, with a square for each node.
        Squares,
        /// A card for each group, with its counts and its unhealthy nodes.
        Summary,
    };

    Form form = Form::Ring;
    /// The local node or the host. Empty if the map has no center.
    QRectF center{};
    /// The ellipse of the ring, and the width of the bands on it.
    QRectF orbit{};
    double bandWidth = 0;
    /// Clockwise or in reading order. Without the center.
    QList<PlacedNode> nodes{};
    QList<PlacedGroup> groups{};
    /// The lines between the groups of a partition, and the place of their count.
    QList<QLineF> cuts{};
    QRectF cutCaption{};

    const PlacedNode* find(std::optional<int> node) const;
    /// Returns the line from the edge of the center to the edge of a node.
    QLineF findSpoke(const PlacedNode& node) const;
    /// Returns the route in a ring, where an end that is not on the ring denotes the center.
    /// Returns nullopt if the ends are equal or the center is missing, and in the other forms.
    std::optional<MapRoute> findRoute(std::optional<int> from, std::optional<int> to) const;
};

/// Returns the most detailed form that fits without overlaps. The ring and the squares depend only
/// on names and groups, so a node keeps its place when its state changes.
MapLayout layOutMap(const MapSnapshot& map, const MapMetrics& metrics);

QRectF makeRectAround(const QPointF& center, const QSizeF& size);
/// Returns the distance from the center of a pill to its edge along the unit vector `direction`.
double measurePillRadius(const QSizeF& pill, const QPointF& direction);

}  // namespace swimscope::gui
