#pragma once

#include <QLineF>
#include <QList>
#include <QRectF>
#include <functional>
#include <optional>

#include "gui/models/map/map_snapshot.h"

/// The geometry of the map. Lengths are in pixels at 100% zoom.
namespace swimscope::gui {

constexpr double kMapLineHeight = 16;
/// Equal to the margin of the bars above and below the map.
constexpr double kMapSideMargin = 14;
constexpr QSizeF kMapCaptionSize(112, 2 * kMapLineHeight);

struct MapMetrics {
    QSizeF size;
    /// Width of the label of the observing host, or 0 without such a host.
    double hostLabelWidth = 0;
    /// Return the width of a node's name and of a group's title.
    std::function<double(const QString&)> measureName;
    std::function<double(const QString&)> measureTitle;
};

struct PlacedNode {
    int node = 0;
    QRectF body;
    /// One or two lines high. Empty for a square without room for its name.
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
    /// The observing host beside the ring. Its `node` has no meaning.
    std::optional<PlacedNode> host{};
    /// The row for the legend.
    QRectF footer{};
    /// The ellipse of the ring, and the width of the bands on it.
    QRectF orbit{};
    double bandWidth = 0;
    /// Clockwise or in reading order.
    QList<PlacedNode> nodes{};
    QList<PlacedGroup> groups{};
    /// The lines between the groups of a partition, and the place of their count.
    QList<QLineF> cuts{};
    QRectF cutCaption{};

    const PlacedNode* find(std::optional<int> node) const;
    /// Returns the line between the edges of two nodes of a ring. An unset end denotes the host.
    /// Returns nullopt if the ends are equal or one is missing, and in the other forms.
    std::optional<QLineF> findRoute(std::optional<int> from, std::optional<int> to) const;
};

/// Returns the most detailed form that fits without overlaps. The ring and the squares depend only
/// on names and groups, so a node keeps its place when its state changes.
MapLayout layOutMap(const MapSnapshot& map, MapMetrics metrics);

double measureWidestName(const MapSnapshot& map, const MapMetrics& metrics);
QRectF makeRectAround(const QPointF& center, const QSizeF& size);

}  // namespace swimscope::gui
