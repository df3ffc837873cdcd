#include "engine/simulator/lab/picture/scene_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace swimscope::lab {

namespace {

constexpr double kPeriodStripHeight = 64;
/// Leaves room for the selection ring between a node and its glyph.
constexpr double kNodeGlyphGap = 6;

struct CanvasGeometry {
    Size size;
    /// Bounds of the centers of a few nodes.
    Rect polygon;
    /// Bounds of many nodes, including their glyphs.
    Rect ellipse;
};

CanvasGeometry findCanvasGeometry(Canvas canvas) {
    if (canvas == Canvas::Wide) {
        return {{960, 400 + kPeriodStripHeight}, {255, 84, 450, 246}, {220, 4, 734, 394}};
    }
    if (canvas == Canvas::Compact) {
        return {{760, 526 + kPeriodStripHeight}, {245, 120, 270, 326}, {220, 4, 534, 520}};
    }
    if (canvas == Canvas::Phone) {
        return {{460, 446 + kPeriodStripHeight}, {85, 148, 290, 202}, {0, 90, 460, 420}};
    }
    return {{520, 660 + kPeriodStripHeight}, {95, 210, 330, 290}, {4, 110, 512, 548}};
}

/// Places a few nodes counterclockwise from the top left, so the first half is on the left.
std::vector<Point> placeOnPolygon(std::size_t count, const Rect& area) {
    std::vector<Point> points;
    for (std::size_t i = 0; i < count; ++i) {
        const double angle =
            std::numbers::pi * static_cast<double>(2 * i + 1) / static_cast<double>(count);
        points.push_back(Point{-std::sin(angle), -std::cos(angle)});
    }
    if (points.empty()) {
        return points;
    }
    const auto [left, right] = std::ranges::minmax(points, {}, &Point::x);
    const auto [top, bottom] = std::ranges::minmax(points, {}, &Point::y);
    const Rect bounds{left.x, top.y, right.x - left.x, bottom.y - top.y};
    for (Point& point : points) {
        const Point offset = point - bounds.center();
        point = area.center() + Point{offset.x * area.width / std::max(bounds.width, 1.0),
                                      offset.y * area.height / std::max(bounds.height, 1.0)};
    }
    return points;
}

/// Places many nodes in the same order at equal distances along an ellipse.
std::vector<Point> placeOnEllipse(std::size_t count, const Rect& area) {
    constexpr unsigned kSamples = 2000;
    std::vector<Point> outline;
    std::vector<double> lengths;
    for (unsigned i = 0; i <= kSamples; ++i) {
        const double angle = 2 * std::numbers::pi * i / kSamples;
        outline.push_back(area.center() -
                          Point{std::sin(angle) * area.width, std::cos(angle) * area.height} * 0.5);
        lengths.push_back(i == 0 ? 0 : lengths.back() + (outline[i] - outline[i - 1]).length());
    }
    std::vector<Point> points;
    for (std::size_t i = 0; i < count; ++i) {
        const double length =
            lengths.back() * (static_cast<double>(i) + 0.5) / static_cast<double>(count);
        points.push_back(
            *(outline.begin() + (std::ranges::lower_bound(lengths, length) - lengths.begin())));
    }
    return points;
}

}  // namespace

double findCanvasScale(Canvas canvas, Size available) {
    const Size size = findCanvasGeometry(canvas).size;
    return std::min(available.width / size.width, available.height / size.height);
}

Canvas chooseCanvas(Size available) {
    constexpr double kMinLegibleScale = 0.65;
    constexpr double kMaxPhoneWidth = 440;
    if (available.width <= kMaxPhoneWidth) {
        return Canvas::Phone;
    }
    const auto scale = [available](Canvas canvas) { return findCanvasScale(canvas, available); };
    if (scale(Canvas::Wide) >= kMinLegibleScale) {
        return Canvas::Wide;
    }
    constexpr Canvas kCanvases[] = {Canvas::Wide, Canvas::Compact, Canvas::Tall};
    return *std::ranges::max_element(kCanvases, {}, scale);
}

SceneLayout::SceneLayout(Canvas canvas, std::size_t nodeCount) : m_canvas(canvas) {
    const CanvasGeometry geometry = findCanvasGeometry(canvas);
    m_size = geometry.size;
    if (nodeCount <= kMaxNodesWithValues) {
        m_radius = 32;
        m_positions = placeOnPolygon(nodeCount, geometry.polygon);
    } else {
        const bool hasNames = nodeCount <= kMaxNodesWithNames;
        // The nodes of a small ring are larger, so that their names are legible on a projector.
        m_radius = hasNames ? std::clamp(480.0 / static_cast<double>(nodeCount), 17.0, 22.0) : 6.5;
        m_glyphSize = hasNames ? 20 : 12;
        m_positions = placeOnEllipse(
            nodeCount, geometry.ellipse.grown(-(m_radius + kNodeGlyphGap + m_glyphSize)));
    }
    for (const Point& point : m_positions) {
        m_center = m_center + point * (1 / static_cast<double>(nodeCount));
    }
}

Point SceneLayout::position(HostId host) const {
    return host == kNoHost || host > m_positions.size() ? Point() : m_positions[sim::indexOf(host)];
}

Rect SceneLayout::clusterArea() const {
    return {0, 0, m_size.width, m_size.height - kPeriodStripHeight};
}

Segment SceneLayout::findPath(HostId from, HostId to) const {
    const Segment line{position(from), position(to)};
    const double inset = (m_radius + 3) / std::max(line.offset().length(), 1.0);
    return {line.pointAt(inset), line.pointAt(1 - inset)};
}

double SceneLayout::maxValuesHeight() const {
    if (m_positions.size() > 4) {
        return hasValuesAtSides() ? 104 : 80;
    }
    if (m_canvas == Canvas::Phone) {
        return 108;
    }
    return hasValuesAtSides() ? 160 : 118;
}

Rect SceneLayout::placeValues(HostId host, Size size) const {
    return hasValuesAtSides() ? placeBeside(host, size, 18) : placeAboveOrBelow(host, size, 8);
}

Rect SceneLayout::placeStatus(HostId host, Size size) const {
    if (hasValuesAtSides()) {
        return placeAboveOrBelow(host, size, 7);
    }
    // The outer side has the values, so the status is on the opposite one.
    const Point outer = placeAboveOrBelow(host, size, 4).center();
    return Rect::around({outer.x, 2 * position(host).y - outer.y}, size);
}

Rect SceneLayout::placeGlyph(HostId host) const {
    const Point node = position(host);
    const auto count = static_cast<HostId>(m_positions.size());
    Point offset;
    if (count <= kMaxNodesWithValues) {
        offset = Point{node.x + 1 < m_center.x ? -1.0 : 1.0, -1}.withLength(m_radius);
    } else {
        const Point tangent = position(host == 1 ? count : host - 1) - position(host % count + 1);
        offset = tangent.normal().withLength(m_radius + kNodeGlyphGap + m_glyphSize / 2);
    }
    return Rect::around(node + offset, {m_glyphSize, m_glyphSize});
}

Rect SceneLayout::placeBeside(HostId host, Size size, double gap) const {
    const Point node = position(host);
    const double side = node.x + 1 - m_size.width / 2;
    Rect rect =
        Rect::around(node + Point{std::copysign(m_radius + gap + size.width / 2, side), 0}, size);
    // Arrows leave the node at the bottom center toward both sides.
    if (std::abs(side) < 2 && m_positions.size() > 1) {
        rect.top = node.y - 13;
    }
    return moveIntoArea(rect);
}

Rect SceneLayout::placeAboveOrBelow(HostId host, Size size, double gap) const {
    const Point node = position(host);
    Rect rect = Rect::around(
        node + Point{0, std::copysign(m_radius + gap + size.height / 2, node.y - m_center.y + 1)},
        size);
    return moveIntoArea(rect);
}

Rect SceneLayout::moveIntoArea(Rect rect) const {
    constexpr double kMargin = 2;
    const Rect area =
        m_canvas == Canvas::Phone ? Rect{0, 0, m_size.width, m_size.height} : clusterArea();
    rect.left = std::max(kMargin, std::min(rect.left, area.right() - kMargin - rect.width));
    rect.top = std::max(0.0, std::min(rect.top, area.bottom() - kMargin - rect.height));
    return rect;
}

}  // namespace swimscope::lab
