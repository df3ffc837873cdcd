#include "gui/models/map/map_layout.h"

#include <algorithm>
#include <cmath>

#include "gui/models/map/card_layout.h"
#include "gui/models/map/ring_layout.h"

namespace swimscope::gui {

const PlacedNode* MapLayout::find(std::optional<int> node) const {
    const auto found = std::ranges::find_if(
        nodes, [node](const PlacedNode& placed) { return placed.node == node; });
    return found == nodes.end() ? nullptr : &*found;
}

QLineF MapLayout::findSpoke(const PlacedNode& node) const {
    constexpr double kGap = 3;
    const QLineF line(center.center(), node.body.center());
    const QPointF direction = (line.p2() - line.p1()) / std::max(line.length(), 1.0);
    return {line.p1() + direction * (measurePillRadius(center.size(), direction) + kGap),
            line.p2() - direction * (node.body.width() / 2 + kGap)};
}

MapLayout layOutMap(const MapSnapshot& map, const MapMetrics& metrics) {
    if (std::optional<MapLayout> ring = layOutRing(map, metrics)) {
        return *std::move(ring);
    }
    if (std::optional<MapLayout> squares = layOutSquares(map, metrics)) {
        return *std::move(squares);
    }
    return layOutSummary(map, metrics);
}

QRectF makeRectAround(const QPointF& center, const QSizeF& size) {
    return {center - QPointF(size.width(), size.height()) / 2, size};
}

double measurePillRadius(const QSizeF& pill, const QPointF& direction) {
    const double radius = pill.height() / 2;
    const double straight = std::max(pill.width() / 2 - radius, 0.0);
    const double x = std::abs(direction.x());
    const double y = std::abs(direction.y());
    const bool meetsStraightEdge = radius * x < straight * y;
    if (meetsStraightEdge) {
        return radius / y;
    }
    return straight * x + std::sqrt(radius * radius - straight * straight * y * y);
}

}  // namespace swimscope::gui
