#include "gui/lab/picture/scene_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace swimscope::gui {

namespace {

constexpr double kPeriodStripHeight = 64;
/// Leaves room for the selection ring between a node and its glyph.
constexpr double kNodeGlyphGap = 6;

struct CanvasGeometry {
    QSizeF size;
    /// Bounds of the centers of a few nodes.
    QRectF polygon;
    /// Bounds of many nodes, including their glyphs.
    QRectF ellipse;
};

CanvasGeometry findCanvasGeometry(Canvas canvas) {
    if (canvas == Canvas::Wide) {
        return {{960, 400 + kPeriodStripHeight}, {255, 84, 450, 246}, {220, 4, 734, 394}};
    }
    if (canvas == Canvas::Compact) {
        return {{760, 526 + kPeriodStripHeight}, {245, 120, 270, 326}, {220, 4, 534, 520}};
    }
    return {{520, 660 + kPeriodStripHeight}, {95, 210, 330, 290}, {4, 110, 512, 548}};
}

/// Places a few nodes counterclockwise from the top left, so the first half is on the left.
QPolygonF placeOnPolygon(std::size_t count, const QRectF& area) {
    QPolygonF points;
    for (std::size_t i = 0; i < count; ++i) {
        const double angle =
            std::numbers::pi * static_cast<double>(2 * i + 1) / static_cast<double>(count);
        points << QPointF(-std::sin(angle), -std::cos(angle));
    }
    const QRectF bounds = points.boundingRect();
    for (QPointF& point : points) {
        const QPointF offset = point - bounds.center();
        point =
            area.center() + QPointF(offset.x() * area.width() / std::max(bounds.width(), 1.0),
                                    offset.y() * area.height() / std::max(bounds.height(), 1.0));
    }
    return points;
}

/// Places many nodes in the same order at equal distances along an ellipse.
QPolygonF placeOnEllipse(std::size_t count, const QRectF& area) {
    constexpr int kSamples = 2000;
    QPolygonF outline;
    std::vector<double> lengths;
    for (int i = 0; i <= kSamples; ++i) {
        const double angle = 2 * std::numbers::pi * i / kSamples;
        outline << area.center() -
                       QPointF(std::sin(angle) * area.width(), std::cos(angle) * area.height()) / 2;
        lengths.push_back(i == 0 ? 0
                                 : lengths.back() + QLineF(outline[i - 1], outline[i]).length());
    }
    QPolygonF points;
    for (std::size_t i = 0; i < count; ++i) {
        const double length =
            lengths.back() * (static_cast<double>(i) + 0.5) / static_cast<double>(count);
        points << outline[std::ranges::lower_bound(lengths, length) - lengths.begin()];
    }
    return points;
}

}  // namespace

double findCanvasScale(Canvas canvas, const QSizeF& available) {
    const QSizeF size = findCanvasGeometry(canvas).size;
    return std::min(available.width() / size.width(), available.height() / size.height());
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
            nodeCount, geometry.ellipse - (QMarginsF() + m_radius + kNodeGlyphGap + m_glyphSize));
    }
    for (const QPointF& point : std::as_const(m_positions)) {
        m_center += point / static_cast<double>(nodeCount);
    }
}

QRectF SceneLayout::clusterArea() const {
    return {0, 0, m_size.width(), m_size.height() - kPeriodStripHeight};
}

QLineF SceneLayout::findPath(lab::HostId from, lab::HostId to) const {
    const QLineF line(position(from), position(to));
    const double inset = (m_radius + 3) / std::max(line.length(), 1.0);
    return {line.pointAt(inset), line.pointAt(1 - inset)};
}

double SceneLayout::maxValuesHeight() const {
    if (m_positions.size() > 4) {
        return m_canvas == Canvas::Tall ? 80 : 104;
    }
    return m_canvas == Canvas::Tall ? 118 : 160;
}

QRectF SceneLayout::placeValues(lab::HostId host, const QSizeF& size) const {
    return m_canvas == Canvas::Tall ? placeAboveOrBelow(host, size, 8)
                                    : placeBeside(host, size, 18);
}

QRectF SceneLayout::placeStatus(lab::HostId host, const QSizeF& size) const {
    if (m_canvas != Canvas::Tall) {
        return placeAboveOrBelow(host, size, 7);
    }
    // The outer side has the values, so the status is on the opposite one.
    QRectF rect = placeAboveOrBelow(host, size, 4);
    rect.moveCenter({rect.center().x(), 2 * position(host).y() - rect.center().y()});
    return rect;
}

QRectF SceneLayout::placeGlyph(lab::HostId host) const {
    const QPointF node = position(host);
    const auto count = static_cast<lab::HostId>(m_positions.size());
    QLineF offset;
    if (count <= kMaxNodesWithValues) {
        offset = QLineF::fromPolar(m_radius, node.x() + 1 < m_center.x() ? 135 : 45);
    } else {
        const QLineF tangent(position(host % count + 1), position(host == 1 ? count : host - 1));
        offset = QLineF::fromPolar(m_radius + kNodeGlyphGap + m_glyphSize / 2,
                                   tangent.normalVector().angle());
    }
    QRectF rect(0, 0, m_glyphSize, m_glyphSize);
    rect.moveCenter(node + offset.p2());
    return rect;
}

QRectF SceneLayout::placeBeside(lab::HostId host, const QSizeF& size, double gap) const {
    const QPointF node = position(host);
    const double side = node.x() + 1 - m_size.width() / 2;
    QRectF rect({}, size);
    rect.moveCenter(node + QPointF(std::copysign(m_radius + gap + size.width() / 2, side), 0));
    // Arrows leave the node at the bottom center toward both sides.
    if (std::abs(side) < 2 && m_positions.size() > 1) {
        rect.moveTop(node.y() - 13);
    }
    return moveIntoArea(rect);
}

QRectF SceneLayout::placeAboveOrBelow(lab::HostId host, const QSizeF& size, double gap) const {
    const QPointF node = position(host);
    QRectF rect({}, size);
    rect.moveCenter(node + QPointF(0, std::copysign(m_radius + gap + size.height() / 2,
                                                    node.y() - m_center.y() + 1)));
    return moveIntoArea(rect);
}

QRectF SceneLayout::moveIntoArea(QRectF rect) const {
    const QRectF area = clusterArea().adjusted(2, 0, -2, -2);
    rect.moveLeft(std::max(area.left(), std::min(rect.left(), area.right() - rect.width())));
    rect.moveTop(std::max(area.top(), std::min(rect.top(), area.bottom() - rect.height())));
    return rect;
}

}  // namespace swimscope::gui
