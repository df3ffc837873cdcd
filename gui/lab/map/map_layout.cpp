#include "gui/lab/map/map_layout.h"

#include <QMap>
#include <algorithm>
#include <cmath>
#include <limits>

#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

constexpr double kMargin = 12;
/// Space above and below a ring, enough for the selection disc and two lines of text.
constexpr int kRingMargin = 64;
constexpr double kTimerMargin = 13;
constexpr int kDefaultZoneSize = 100;
constexpr std::size_t kMaxZones = 64;
/// Ratio of row spacing to column spacing in a hexagonal grid.
constexpr double kRowStep = 0.866;
constexpr double kMaxPitch = 44;

double ringNodeRadius(int count) {
    if (count <= 60) {
        return 10;
    }
    return count <= 150 ? 7 : 5;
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

QString namePrefix(const QString& name) {
    qsizetype end = name.size();
    while (end > 0 && name[end - 1].isDigit()) {
        --end;
    }
    return name.left(end);
}

std::vector<MapZone> groupIntoFixedSizeZones(const std::vector<QString>& names) {
    std::vector<MapZone> zones;
    const int count = static_cast<int>(names.size());
    for (int first = 0; first < count; first += kDefaultZoneSize) {
        const int last = std::min(first + kDefaultZoneSize, count) - 1;
        MapZone zone;
        zone.title =
            QStringLiteral("%1 \u2013 %2")
                .arg(names[static_cast<std::size_t>(first)], names[static_cast<std::size_t>(last)]);
        for (int node = first; node <= last; ++node) {
            zone.nodes.push_back(node);
        }
        zones.push_back(std::move(zone));
    }
    return zones;
}

/// Arrangement of zones (groups of nodes drawn together): the number of zones per row, and the
/// columns and rows of nodes within each zone.
struct ZoneGrid {
    int across = 1;
    int columns = 1;
    int rows = 1;
    double pitch = 0;
};

ZoneGrid chooseZoneGrid(int zones, int largest, const QSizeF& area, double titleHeight) {
    ZoneGrid best;
    for (int across = 1; across <= zones; ++across) {
        const int down = (zones + across - 1) / across;
        const double w = area.width() / across;
        const double h = area.height() / down - titleHeight;
        if (h <= 0) {
            continue;
        }
        const int columns = std::clamp(
            static_cast<int>(std::ceil(std::sqrt(largest * w / h * kRowStep))), 1, largest);
        const int rows = (largest + columns - 1) / columns;
        // Reserve space beyond the columns and rows of nodes, to leave a gap between adjacent
        // zones.
        const double pitch = std::min(w / (columns + 1.5), h / ((rows + 1) * kRowStep));
        if (pitch > best.pitch) {
            best = {across, columns, rows, pitch};
        }
    }
    best.pitch = std::min(best.pitch, kMaxPitch);
    return best;
}

}  // namespace

MapShape MapLayout::defaultShape(int count) {
    if (count <= kMaxRingNodes) {
        return MapShape::Ring;
    }
    if (count <= kMaxZoneNodes) {
        return MapShape::Zones;
    }
    return MapShape::Matrix;
}

bool MapLayout::canFit(MapShape shape, int count) {
    switch (shape) {
        case MapShape::Ring:
            return count <= kMaxRingNodes;
        case MapShape::Zones:
            return count <= kMaxZoneNodes;
        case MapShape::Matrix:
            break;
    }
    return true;
}

std::vector<MapZone> MapLayout::groupIntoZones(const std::vector<QString>& names) {
    QMap<QString, std::vector<int>> byStem;
    for (std::size_t i = 0; i < names.size(); ++i) {
        byStem[namePrefix(names[i])].push_back(static_cast<int>(i));
    }
    const auto stems = static_cast<std::size_t>(byStem.size());
    if (stems < 2 || stems > kMaxZones || stems * 3 > names.size()) {
        return groupIntoFixedSizeZones(names);
    }
    std::vector<MapZone> zones;
    for (auto it = byStem.cbegin(); it != byStem.cend(); ++it) {
        QString title = it.key();
        while (title.endsWith(QLatin1Char('-')) || title.endsWith(QLatin1Char('.'))) {
            title.chop(1);
        }
        zones.push_back({title, it.value()});
    }
    return zones;
}

void MapLayout::clear(MapShape shape, std::size_t count) {
    m_shape = shape;
    m_positions.assign(count, QPointF());
    m_titles.clear();
    m_ringRadius = 0;
}

void MapLayout::arrangeRing(int count, const QSizeF& area, double labelWidth) {
    clear(MapShape::Ring, static_cast<std::size_t>(count));
    const bool labeled = count <= kMaxLabeledNodes;
    const double sideMargin = labeled ? labelWidth + 28 : 28;
    const double widest = area.width() / 2 - sideMargin;
    m_center = QPointF(area.width() / 2, area.height() / 2);
    m_ringRadius = std::max(40.0, std::min(widest, area.height() / 2 - scaled(kRingMargin)));
    const double preferredRadius = ringNodeRadius(count) * scaled(100) / 100.0;
    const double spacing = 2 * M_PI * m_ringRadius / std::max(count, 1);
    // If the nodes do not fit side by side on one circle, stagger them across up to three
    // concentric circles (lanes).
    const int lanes =
        labeled
            ? 1
            : std::clamp(static_cast<int>(std::ceil((2 * preferredRadius + 1) / spacing)), 1, 3);
    // When there are few enough nodes to label them, each also has an arc around it that shows its
    // probe timer. The arc needs extra space.
    const double between = labeled && lanes == 1 ? kTimerMargin : 1;
    m_radius = std::clamp((spacing * lanes - between) / 2, labeled ? 5.0 : 2.0, preferredRadius);
    m_pitch = std::max(2 * m_radius + 1, spacing * lanes);
    m_nodeCellSize = m_pitch;
    for (int node = 0; node < count; ++node) {
        const double angle = 2 * M_PI * node / count - M_PI / 2;
        // Nodes alternate between concentric circles (lanes), and the last node is adjacent to the
        // first. If both would be on the same circle, move the last node further inward.
        const bool meetsFirst = lanes > 1 && node > 0 && node == count - 1 && node % lanes == 0;
        const int lane = meetsFirst ? lanes : node % lanes;
        const double distance = m_ringRadius - lane * (2 * m_radius + 2);
        m_positions[static_cast<std::size_t>(node)] =
            m_center + QPointF(std::cos(angle), std::sin(angle)) * distance;
    }
    m_bounds = QRectF(m_center.x() - m_ringRadius - sideMargin,
                      m_center.y() - m_ringRadius - scaled(kRingMargin),
                      2 * (m_ringRadius + sideMargin), 2 * (m_ringRadius + scaled(kRingMargin)));
}

void MapLayout::arrangeZones(const std::vector<MapZone>& zones, const QSizeF& area,
                             double titleHeight) {
    std::size_t count = 0;
    std::size_t largest = 1;
    for (const MapZone& zone : zones) {
        count += zone.nodes.size();
        largest = std::max(largest, zone.nodes.size());
    }
    clear(MapShape::Zones, count);
    const QSizeF inner(area.width() - 2 * kMargin, area.height() - 2 * kMargin);
    const ZoneGrid plan = chooseZoneGrid(std::max<int>(1, static_cast<int>(zones.size())),
                                         static_cast<int>(largest), inner, titleHeight);
    m_pitch = std::max(plan.pitch, 4.0);
    m_nodeCellSize = m_pitch * kRowStep;
    m_radius = std::min(0.38 * m_pitch, 10.0);
    const double w = (plan.columns + 1.5) * m_pitch;
    const double h = (plan.rows + 1) * m_pitch * kRowStep + titleHeight;
    QRectF taken;
    for (std::size_t z = 0; z < zones.size(); ++z) {
        const auto pos = static_cast<int>(z);
        const int zoneRow = pos / plan.across;
        const QPointF corner((pos % plan.across) * w, zoneRow * h);
        m_titles.push_back({zones[z].title, corner + QPointF(0, titleHeight * 0.7)});
        taken |= QRectF(corner, QSizeF(w, h));
        for (std::size_t i = 0; i < zones[z].nodes.size(); ++i) {
            const int column = static_cast<int>(i) % plan.columns;
            const int row = static_cast<int>(i) / plan.columns;
            const double x = (column + 0.5 + (row % 2 == 0 ? 0 : 0.5)) * m_pitch;
            const double y = titleHeight + (row + 0.6) * m_pitch * kRowStep;
            m_positions[static_cast<std::size_t>(zones[z].nodes[i])] = corner + QPointF(x, y);
        }
    }
    m_bounds = taken.adjusted(-kMargin, -kMargin, kMargin - m_pitch, kMargin - m_pitch / 2);
    m_center = m_bounds.center();
}

void MapLayout::arrangeMatrix(int count, const QSizeF& area) {
    clear(MapShape::Matrix, static_cast<std::size_t>(count));
    const double w = std::max(40.0, area.width() - 2 * kMargin);
    const double h = std::max(40.0, area.height() - 2 * kMargin);
    const int columns = std::clamp(
        static_cast<int>(std::ceil(std::sqrt(std::max(count, 1) * w / h))), 1, std::max(count, 1));
    const int rows = (count + columns - 1) / columns;
    m_pitch = std::clamp(std::min(w / columns, h / std::max(rows, 1)), 3.0, kMaxPitch);
    m_nodeCellSize = m_pitch;
    m_radius = std::min(0.42 * m_pitch, 10.0);
    for (int node = 0; node < count; ++node) {
        const int row = node / columns;
        m_positions[static_cast<std::size_t>(node)] =
            QPointF((node % columns + 0.5) * m_pitch, (row + 0.5) * m_pitch);
    }
    m_bounds = QRectF(0, 0, columns * m_pitch, rows * m_pitch)
                   .adjusted(-kMargin, -kMargin, kMargin, kMargin);
    m_center = m_bounds.center();
}

int MapLayout::nodeAt(const QPointF& pos, double slack) const {
    int nearest = -1;
    double minimum = m_radius + slack;
    for (int node = 0; node < count(); ++node) {
        const QPointF offset = position(node) - pos;
        if (std::abs(offset.x()) <= minimum && vectorLength(offset) <= minimum) {
            minimum = vectorLength(offset);
            nearest = node;
        }
    }
    return nearest;
}

std::vector<int> MapLayout::nodesInside(const QPolygonF& area) const {
    const QRectF box = area.boundingRect();
    std::vector<int> found;
    for (int node = 0; node < count(); ++node) {
        if (box.contains(position(node)) && area.containsPoint(position(node), Qt::OddEvenFill)) {
            found.push_back(node);
        }
    }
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
    // Pick the nearest node within 45 degrees of the direction.
    for (int other = 0; other < count(); ++other) {
        const QPointF step = position(other) - from;
        const double ahead = QPointF::dotProduct(step, direction);
        const double aside = vectorLength(step - direction * ahead);
        if (ahead > 0.3 * m_pitch && aside <= ahead && ahead + 2 * aside < minimum) {
            minimum = ahead + 2 * aside;
            best = other;
        }
    }
    return best;
}

}  // namespace swimscope::gui
