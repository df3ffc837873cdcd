#include <algorithm>
#include <cmath>
#include <limits>

#include "gui/lab/map/map_layout.h"

namespace swimscope::gui {

namespace {

int clampedCell(double offset, double cell, int count) {
    return std::clamp(static_cast<int>(std::floor(offset / cell)), 0, count - 1);
}

double vectorLength(const QPointF& dir) {
    return std::hypot(dir.x(), dir.y());
}

QPointF unitVector(MapLayout::Direction dir) {
    switch (dir) {
        case MapLayout::Direction::Left:
            return {-1, 0};
        case MapLayout::Direction::Right:
            return {1, 0};
        case MapLayout::Direction::Up:
            return {0, -1};
        case MapLayout::Direction::Down:
            break;
    }
    return {0, 1};
}

}  // namespace

void MapLayout::buildSpatialIndex() {
    m_gridCellSize = std::max(m_pitch, 2.0);
    m_extent = QRectF();
    if (!m_positions.empty()) {
        QPointF minimum = m_positions.front();
        QPointF maximum = m_positions.front();
        for (const QPointF& pos : m_positions) {
            minimum = {std::min(minimum.x(), pos.x()), std::min(minimum.y(), pos.y())};
            maximum = {std::max(maximum.x(), pos.x()), std::max(maximum.y(), pos.y())};
        }
        m_extent = QRectF(minimum, maximum);
    }
    m_columns = static_cast<int>(m_extent.width() / m_gridCellSize) + 1;
    m_rows = static_cast<int>(m_extent.height() / m_gridCellSize) + 1;
    m_cellStarts.assign(static_cast<std::size_t>(m_columns * m_rows) + 1, 0);
    for (const QPointF& pos : m_positions) {
        ++m_cellStarts[cellIndex(pos) + 1];
    }
    for (std::size_t i = 1; i < m_cellStarts.size(); ++i) {
        m_cellStarts[i] += m_cellStarts[i - 1];
    }
    std::vector<int> next(m_cellStarts.begin(), m_cellStarts.end() - 1);
    m_sorted.resize(m_positions.size());
    for (std::size_t i = 0; i < m_positions.size(); ++i) {
        m_sorted[static_cast<std::size_t>(next[cellIndex(m_positions[i])]++)] = static_cast<int>(i);
    }
}

std::size_t MapLayout::cellIndex(const QPointF& pos) const {
    const int column = clampedCell(pos.x() - m_extent.left(), m_gridCellSize, m_columns);
    const int row = clampedCell(pos.y() - m_extent.top(), m_gridCellSize, m_rows);
    const int cell = row * m_columns + column;
    return static_cast<std::size_t>(cell);
}

template <typename Take>
void MapLayout::forEachNodeInArea(const QRectF& box, const Take& visit) const {
    if (m_positions.empty()) {
        return;
    }
    const int left = clampedCell(box.left() - m_extent.left(), m_gridCellSize, m_columns);
    const int right = clampedCell(box.right() - m_extent.left(), m_gridCellSize, m_columns);
    const int top = clampedCell(box.top() - m_extent.top(), m_gridCellSize, m_rows);
    const int bottom = clampedCell(box.bottom() - m_extent.top(), m_gridCellSize, m_rows);
    for (int row = top; row <= bottom; ++row) {
        const int rowStart = row * m_columns;
        const auto first = static_cast<std::size_t>(rowStart) + static_cast<std::size_t>(left);
        const auto last = static_cast<std::size_t>(rowStart) + static_cast<std::size_t>(right);
        for (int i = m_cellStarts[first]; i < m_cellStarts[last + 1]; ++i) {
            visit(m_sorted[static_cast<std::size_t>(i)]);
        }
    }
}

int MapLayout::nodeAt(const QPointF& pos, double slack) const {
    const double reach = m_radius + slack;
    int nearest = -1;
    double minimum = reach;
    forEachNodeInArea(QRectF(pos - QPointF(reach, reach), QSizeF(2 * reach, 2 * reach)),
                      [&](int node) {
                          const double distance = vectorLength(position(node) - pos);
                          if (distance <= minimum) {
                              minimum = distance;
                              nearest = node;
                          }
                      });
    return nearest;
}

std::vector<int> MapLayout::nodesInside(const QRectF& box) const {
    std::vector<int> found;
    forEachNodeInArea(box, [&](int node) {
        if (box.contains(position(node))) {
            found.push_back(node);
        }
    });
    std::sort(found.begin(), found.end());
    return found;
}

std::vector<int> MapLayout::nodesInside(const QPolygonF& lasso) const {
    std::vector<int> found;
    forEachNodeInArea(lasso.boundingRect(), [&](int node) {
        if (lasso.containsPoint(position(node), Qt::OddEvenFill)) {
            found.push_back(node);
        }
    });
    std::sort(found.begin(), found.end());
    return found;
}

int MapLayout::neighbor(int node, Direction dir) const {
    if (node < 0 || node >= count()) {
        return empty() ? -1 : 0;
    }
    if (m_shape == MapShape::Ring) {
        const bool clockwise = dir == Direction::Right || dir == Direction::Down;
        return (node + (clockwise ? 1 : count() - 1)) % count();
    }
    const QPointF direction = unitVector(dir);
    const QPointF from = position(node);
    int best = node;
    double minimum = std::numeric_limits<double>::max();
    // Pick the nearest node within 45 degrees of the direction. The search radius spans the gaps
    // between zones, which are a few cells wide.
    const double reach = 12 * m_pitch;
    forEachNodeInArea(QRectF(from - QPointF(reach, reach), QSizeF(2 * reach, 2 * reach)),
                      [&](int other) {
                          const QPointF step = position(other) - from;
                          const double ahead = QPointF::dotProduct(step, direction);
                          const double aside = vectorLength(step - direction * ahead);
                          if (other != node && ahead > 0.3 * m_pitch && aside <= ahead &&
                              ahead + 2 * aside < minimum) {
                              minimum = ahead + 2 * aside;
                              best = other;
                          }
                      });
    return best;
}

}  // namespace swimscope::gui
