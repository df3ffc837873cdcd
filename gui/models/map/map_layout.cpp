#include "gui/models/map/map_layout.h"

#include <QTransform>
#include <algorithm>
#include <cmath>

#include "gui/models/map/card_layout.h"
#include "gui/models/map/ring_layout.h"

namespace swimscope::gui {
namespace {

/// Returns a curve that passes between the center and the bands.
MapRoute routeChord(const MapLayout& layout, const QRectF& from, const QRectF& to) {
    const double minDistance = layout.center.isEmpty() ? 0 : 0.5;
    constexpr double kInwardPull = 0.7;
    const QRectF& orbit = layout.orbit;
    const QTransform fromUnit(orbit.width() / 2, 0, 0, orbit.height() / 2, orbit.center().x(),
                              orbit.center().y());
    const QLineF chord = fromUnit.inverted().map(QLineF(from.center(), to.center()));
    const QPointF normal = QLineF::fromPolar(1, chord.angle() + 90).p2();
    const double distance = QPointF::dotProduct(normal, chord.center());
    const QPointF apex =
        normal * std::copysign(std::max(std::abs(distance) * kInwardPull, minDistance), distance);
    const QPointF control = fromUnit.map(2 * apex - chord.center());
    const auto findEdge = [&control](const QRectF& body) {
        QLineF line(body.center(), control);
        line.setLength(body.width() / 2 + 3);
        return line.p2();
    };
    return {findEdge(from), control, findEdge(to)};
}

}  // namespace

QPointF MapRoute::pointAt(double t) const {
    return (1 - t) * (1 - t) * from + 2 * t * (1 - t) * control + t * t * to;
}

QPointF MapRoute::directionAt(double t) const {
    const QLineF tangent(QLineF(from, control).pointAt(t), QLineF(control, to).pointAt(t));
    return QLineF::fromPolar(1, tangent.angle()).p2();
}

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

std::optional<MapRoute> MapLayout::findRoute(std::optional<int> from, std::optional<int> to) const {
    const PlacedNode* source = find(from);
    const PlacedNode* target = find(to);
    if (form != Form::Ring || source == target) {
        return std::nullopt;
    }
    if (source && target) {
        return routeChord(*this, source->body, target->body);
    }
    if (center.isEmpty()) {
        return std::nullopt;
    }
    const QLineF spoke = findSpoke(source ? *source : *target);
    return source ? MapRoute{spoke.p2(), spoke.center(), spoke.p1()}
                  : MapRoute{spoke.p1(), spoke.center(), spoke.p2()};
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
