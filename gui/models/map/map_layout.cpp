#include "gui/models/map/map_layout.h"

#include <algorithm>

#include "gui/models/map/card_layout.h"
#include "gui/models/map/ring_layout.h"

namespace swimscope::gui {
namespace {

MapLayout layOutMapNodes(const MapSnapshot& map, const MapMetrics& metrics) {
    if (std::optional<MapLayout> ring = layOutRing(map, metrics)) {
        return *std::move(ring);
    }
    if (std::optional<MapLayout> squares = layOutSquares(map, metrics)) {
        return *std::move(squares);
    }
    return layOutSummary(map, metrics);
}

}  // namespace

const PlacedNode* MapLayout::find(std::optional<int> node) const {
    const auto found = std::ranges::find_if(
        nodes, [node](const PlacedNode& placed) { return placed.node == node; });
    return found == nodes.end() ? nullptr : &*found;
}

std::optional<QLineF> MapLayout::findRoute(std::optional<int> from, std::optional<int> to) const {
    constexpr double kGap = 4;
    const PlacedNode* outside = host ? &*host : nullptr;
    const PlacedNode* source = from ? find(from) : outside;
    const PlacedNode* target = to ? find(to) : outside;
    const bool hasTwoEnds = source && target && source != target;
    if (form != Form::Ring || !hasTwoEnds) {
        return std::nullopt;
    }
    const QLineF line(source->body.center(), target->body.center());
    const double inset = std::min((source->body.width() / 2 + kGap) / line.length(), 0.45);
    return QLineF(line.pointAt(inset), line.pointAt(1 - inset));
}

MapLayout layOutMap(const MapSnapshot& map, MapMetrics metrics) {
    // The row is always reserved, so that selecting a message moves no node.
    constexpr double kFooterHeight = 22;
    metrics.size.rheight() -= kFooterHeight;
    MapLayout layout = layOutMapNodes(map, metrics);
    layout.footer = {kMapSideMargin, metrics.size.height(),
                     metrics.size.width() - 2 * kMapSideMargin, kMapLineHeight};
    return layout;
}

double measureWidestName(const MapSnapshot& map, const MapMetrics& metrics) {
    double nameWidth = 0;
    for (const MapNode& node : map.nodes) {
        nameWidth = std::max(nameWidth, metrics.measureName(node.label()));
    }
    return nameWidth;
}

QRectF makeRectAround(const QPointF& center, const QSizeF& size) {
    return {center - QPointF(size.width(), size.height()) / 2, size};
}

}  // namespace swimscope::gui
