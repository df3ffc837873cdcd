#include "gui/models/map/ring_layout.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <vector>

namespace swimscope::gui {
namespace {

/// The parameters of one attempt to fit the ring.
struct RingStyle {
    double nodeRadius = 0;
    double labelWidth = 0;
    /// How much further apart horizontal neighbors are than vertical ones. Labels are wide, so a
    /// crowded ring needs more than 1.
    double stretch = 1;
};

/// Divides an ellipse into parts of equal length, where horizontal lengths are divided by
/// `stretch`.
class EllipseScale {
public:
    EllipseScale(const QSizeF& radii, double stretch) {
        for (int i = 0; i < kSteps; ++i) {
            const QPointF step = findPoint(i + 1) - findPoint(i);
            m_lengths.push_back(m_lengths.back() + std::hypot(step.x() * radii.width() / stretch,
                                                              step.y() * radii.height()));
        }
    }

    /// Returns the point on the unit circle after `turns`, clockwise from the top.
    QPointF at(double turns) const {
        const double length = (turns - std::floor(turns)) * m_lengths.back();
        const auto next = std::upper_bound(m_lengths.begin() + 1, m_lengths.end() - 1, length);
        const double excess = (*next - length) / (*next - *(next - 1));
        return findPoint(static_cast<double>(next - m_lengths.begin()) - excess);
    }

private:
    static constexpr int kSteps = 120;

    static QPointF findPoint(double step) {
        const double angle = 2 * std::numbers::pi * step / kSteps;
        return {std::sin(angle), -std::cos(angle)};
    }

    std::vector<double> m_lengths{0};
};

/// The positions of a group's items along the ring. Adjacent nodes are 1 apart.
struct RingSection {
    double start = 0;
    double end = 0;
    double title = 0;
    QList<double> nodes{};
};

class RingBuilder {
public:
    RingBuilder(const MapSnapshot& map, const MapMetrics& metrics, const RingStyle& style)
        : m_map(map),
          m_metrics(metrics),
          m_style(style),
          m_bounds({}, metrics.size),
          m_safeRadii(limitRadii(findRoom() - labelSize() - QSizeF(labelGap(), labelGap()))),
          m_scale(m_safeRadii, style.stretch) {}

    std::optional<MapLayout> build() {
        assignSections();
        m_layout.orbit = findOrbit();
        m_layout.bandWidth = 2 * (m_style.nodeRadius + kBandPadding);
        if (m_map.hasCenter) {
            m_layout.center = makeRectAround(
                m_layout.orbit.center(),
                {std::min(m_metrics.centerTextWidth, m_style.labelWidth) + kCenterPadding,
                 kCenterHeight});
        }
        for (int i = 0; i < m_map.groups.size(); ++i) {
            placeGroup(m_map.groups[i], m_sections[i]);
        }
        if (hasLocalSection()) {
            placeNode(*m_map.localNode, m_sections.last().start);
        }
        if (m_map.partition) {
            placeCuts();
        }
        return hasRoomForPackets() && !hasOverlaps() ? std::optional(m_layout) : std::nullopt;
    }

private:
    static constexpr double kOuterMargin = 6;
    static constexpr double kBandPadding = 7;
    static constexpr double kCenterPadding = 24;
    static constexpr double kCenterHeight = 38;
    static constexpr double kMinSpokeLength = 18;
    /// The band of a single node extends this far to both sides, and so includes the title.
    static constexpr double kLoneBandReach = 0.9;

    QSizeF labelSize() const { return {m_style.labelWidth, 2 * kMapLineHeight}; }
    /// Returns the distance from a node's center to its label.
    double labelGap() const { return m_style.nodeRadius + kBandPadding + 3; }
    QSizeF findRoom() const { return m_bounds.size() / 2 - QSizeF(kOuterMargin, kOuterMargin); }

    QSizeF limitRadii(const QSizeF& radii) const {
        // Without spokes, a flat ring still has room for packets.
        const double maxFlatness = m_map.hasCenter ? 2.1 : 2.8;
        constexpr double kMaxSteepness = 1.2;
        return radii.boundedTo({radii.height() * maxFlatness, radii.width() * kMaxSteepness})
            .expandedTo({1, 1});
    }

    /// Puts the title between the middle nodes.
    static RingSection makeSection(const MapGroup& group, double start) {
        constexpr double kTitleDistance = 0.85;
        RingSection section{.start = start, .end = start};
        double next = group.nodes.size() == 1 ? start + kLoneBandReach : start;
        for (int i = 0; i < group.nodes.size(); ++i) {
            section.nodes << next;
            section.end = next;
            next += 1;
            if (!group.title.isEmpty() && i == (group.nodes.size() - 1) / 2) {
                section.title = section.end + kTitleDistance;
                section.end = section.title;
                next = section.title + kTitleDistance;
            }
        }
        return section;
    }

    double findGroupGap() const {
        constexpr double kTagGap = 1.35;
        constexpr double kPartitionGap = 2.4;
        return m_map.partition ? kPartitionGap : kTagGap;
    }

    bool isClosedRing() const { return m_map.groups.size() == 1; }
    /// Returns true if the local node stands on the ring, in a section after the last group.
    bool hasLocalSection() const { return m_map.localNode && !m_map.hasCenter; }

    void assignSections() {
        for (const MapGroup& group : m_map.groups) {
            m_sections << makeSection(group, m_length);
            m_length = m_sections.last().end + (isClosedRing() ? 1 : findGroupGap());
        }
        if (hasLocalSection()) {
            addLocalSection();
        }
        if (m_map.partition) {
            m_top = (m_sections[0].end + m_sections[1].start) / 2;
        } else {
            m_top = findFreeTop();
        }
    }

    void addLocalSection() {
        double position = m_length;
        if (m_map.partition) {
            // The gap of a partition is wide enough for a node.
            position -= findGroupGap() / 2;
        } else {
            m_length += isClosedRing() ? 1 : findGroupGap();
        }
        m_sections << RingSection{.start = position, .end = position, .nodes = {position}};
    }

    /// Keeps the nodes away from the top and the bottom, where the packets have the least room. The
    /// result must not depend on the size, or a new banner would turn the ring.
    double findFreeTop() const {
        constexpr int kSteps = 96;
        constexpr double kMinGain = 0.02;
        const double halfTurn = m_length / 2;
        double best = 0;
        double bestDistance = 0;
        for (int step = 0; step < kSteps; ++step) {
            // The first group is on the left, as in a partition.
            const double top = halfTurn / 2 + halfTurn * step / kSteps;
            double distance = halfTurn;
            for (const RingSection& section : m_sections) {
                for (const double position : section.nodes) {
                    distance =
                        std::min(distance, std::abs(std::remainder(position - top, halfTurn)));
                }
            }
            if (distance > bestDistance + kMinGain) {
                best = top;
                bestDistance = distance;
            }
        }
        return best;
    }

    QPointF findDirection(double position) const {
        return m_scale.at((position - m_top) / m_length);
    }

    QPointF findPoint(double position) const {
        const QPointF unit = findDirection(position);
        const QRectF& orbit = m_layout.orbit;
        return orbit.center() + QPointF(unit.x() * orbit.width(), unit.y() * orbit.height()) / 2;
    }

    /// Returns a node and its label relative to the node's center.
    PlacedNode shapeNode(double position) const {
        constexpr double kMaxCenteredSlope = 0.3;
        const QPointF unit = findDirection(position);
        const QPointF normal =
            QLineF(0, 0, unit.x() * m_safeRadii.height(), unit.y() * m_safeRadii.width())
                .unitVector()
                .p2();
        PlacedNode shape{.body = makeRectAround({}, QSizeF(2, 2) * m_style.nodeRadius)};
        QPointF center(0, std::copysign(labelGap() + kMapLineHeight, normal.y()));
        shape.alignment = Qt::AlignHCenter;
        if (std::abs(normal.x()) > kMaxCenteredSlope) {
            center =
                normal * labelGap() + QPointF(std::copysign(m_style.labelWidth / 2, normal.x()),
                                              normal.y() * kMapLineHeight);
            shape.alignment = normal.x() > 0 ? Qt::AlignLeft : Qt::AlignRight;
        }
        shape.label = makeRectAround(center, labelSize());
        return shape;
    }

    /// Moves the ring away from the side whose labels need more room, if that makes it wider.
    QRectF findOrbit() const {
        QRectF widest;
        for (const double shift : {0, -12, 12, -24, 24}) {
            const QSizeF size = 2 * findRadii(shift);
            if (size.width() > widest.width()) {
                widest = makeRectAround(m_bounds.center() + QPointF(shift, 0), size);
            }
        }
        return widest;
    }

    /// Returns the largest radii with which the bands and the labels stay within the bounds.
    QSizeF findRadii(double shift) const {
        constexpr double kEpsilon = 1e-6;
        QSizeF radii = findRoom() - QSizeF(2 * labelGap() + std::abs(shift), labelGap());
        for (const RingSection& section : m_sections) {
            for (const double position : section.nodes) {
                const QPointF unit = findDirection(position);
                const QPointF label = shapeNode(position).label.center() + QPointF(shift, 0);
                const QSizeF room =
                    findRoom() - labelSize() / 2 - QSizeF(std::abs(label.x()), std::abs(label.y()));
                radii = radii.boundedTo({room.width() / (std::abs(unit.x()) + kEpsilon),
                                         room.height() / (std::abs(unit.y()) + kEpsilon)});
            }
        }
        if (m_map.partition) {
            radii.setHeight(
                std::min(radii.height(), findRoom().height() - kMapCaptionSize.height()));
        }
        return limitRadii(radii);
    }

    void placeNode(int node, double position) {
        PlacedNode placed = shapeNode(position);
        placed.node = node;
        placed.body.translate(findPoint(position));
        placed.label.translate(findPoint(position));
        m_layout.nodes << placed;
    }

    void placeGroup(const MapGroup& group, const RingSection& section) {
        constexpr int kStepsPerRing = 64;
        constexpr double kTitlePadding = 12;
        for (int i = 0; i < group.nodes.size(); ++i) {
            placeNode(group.nodes[i], section.nodes[i]);
        }
        PlacedGroup placed{group};
        double start = section.start;
        double end = section.end;
        if (!group.title.isEmpty()) {
            const double width = std::min(m_metrics.measureTitle(group.title), m_style.labelWidth);
            placed.title = makeRectAround(findPoint(section.title),
                                          {width + kTitlePadding, kMapLineHeight + 2});
        }
        if (isClosedRing()) {
            end = m_length;
        } else if (group.nodes.size() == 1) {
            start = section.nodes[0] - kLoneBandReach;
            end = section.nodes[0] + kLoneBandReach;
        }
        // Each joint of a wide stroke is expensive to paint, so a short arc has few of them.
        const int steps = 1 + static_cast<int>(kStepsPerRing * std::abs(end - start) / m_length);
        for (int step = 0; step <= steps; ++step) {
            placed.arc << findPoint(std::lerp(start, end, 1.0 * step / steps));
        }
        m_layout.groups << placed;
    }

    void placeCuts() {
        for (int i = 1; i < m_map.partition->groupCount; ++i) {
            const QLineF gap(m_layout.groups[i - 1].arc.last(), m_layout.groups[i].arc.first());
            const double inset = labelGap() / std::max(gap.length(), 1.0);
            m_layout.cuts << QLineF(gap.pointAt(inset), gap.pointAt(1 - inset));
        }
        constexpr double kCaptionDistance = kMapLineHeight + 9;
        m_layout.cutCaption = makeRectAround(
            m_layout.cuts[0].center() - QPointF(0, kCaptionDistance), kMapCaptionSize);
    }

    bool hasRoomForPackets() const {
        const QSizeF room = (m_layout.orbit.size() - m_layout.center.size()) / 2;
        return m_layout.nodes.isEmpty() ||
               std::min(room.width(), room.height()) >= m_style.nodeRadius + kMinSpokeLength;
    }

    bool hasOverlaps() const {
        // The rectangles of one item may touch, because a node does not fill its corners.
        QList<QList<QRectF>> items{{m_layout.center}, {m_layout.cutCaption}};
        for (const PlacedGroup& group : m_layout.groups) {
            items.append(QList{group.title});
        }
        for (const PlacedNode& node : m_layout.nodes) {
            items.append(QList{node.body, node.label});
        }
        QList<QRectF> taken;
        for (const QList<QRectF>& item : items) {
            for (const QRectF& rect : item) {
                const auto overlaps = [&rect](const QRectF& other) {
                    return other.intersects(rect);
                };
                const bool isOutside = !rect.isEmpty() && !m_bounds.contains(rect);
                if (isOutside || std::ranges::any_of(taken, overlaps)) {
                    return true;
                }
            }
            taken << item;
        }
        return false;
    }

    const MapSnapshot& m_map;
    const MapMetrics& m_metrics;
    const RingStyle m_style;
    const QRectF m_bounds;
    /// The radii with which a label fits anywhere on the ring.
    const QSizeF m_safeRadii;
    const EllipseScale m_scale;
    QList<RingSection> m_sections;
    /// The length of the ring, and the position at its top, in the unit of RingSection.
    double m_length = 0;
    double m_top = 0;
    MapLayout m_layout;
};

/// Extends the labels at the sides outward, up to `width`, where no other label is in the way.
void widenLabels(MapLayout& layout, const QSizeF& size, double width) {
    constexpr double kEdge = 6;
    for (PlacedNode& node : layout.nodes) {
        QRectF wide = node.label;
        if (node.alignment == Qt::AlignLeft) {
            wide.setRight(std::min(wide.left() + width, size.width() - kEdge));
        } else if (node.alignment == Qt::AlignRight) {
            wide.setLeft(std::max(wide.right() - width, kEdge));
        }
        const auto isInTheWay = [&](const PlacedNode& other) {
            return &other != &node && wide.intersects(other.label);
        };
        if (std::ranges::none_of(layout.nodes, isInTheWay)) {
            node.label = wide;
        }
    }
}

}  // namespace

std::optional<MapLayout> layOutRing(const MapSnapshot& map, const MapMetrics& metrics) {
    constexpr double kMinLabelWidth = 76;
    constexpr double kFullDetailWidth = 124;
    constexpr double kMaxLabelShare = 0.22;
    if (map.nodes.size() > kMaxLabeledMapNodes) {
        return std::nullopt;
    }
    // Only long names may take room from the packets of a small map.
    double widest = std::min(kFullDetailWidth, metrics.size.width() / 6);
    for (const MapGroup& group : map.groups) {
        for (const int node : group.nodes) {
            widest = std::max(widest, metrics.measureName(map.nodes[node].label()));
        }
    }
    if (map.localNode && !map.hasCenter) {
        widest = std::max(widest, metrics.centerTextWidth);
    }
    widest = std::max(std::min(widest, metrics.size.width() * kMaxLabelShare), kMinLabelWidth);
    for (const double shrink : {0.0, 0.4, 0.7, 0.85, 1.0}) {
        for (const double nodeRadius : {16, 12}) {
            for (const double stretch : {1.7, 1.2, 2.3, 3.0, 4.0}) {
                const RingStyle style{nodeRadius, std::lerp(widest, kMinLabelWidth, shrink),
                                      stretch};
                if (std::optional<MapLayout> layout = RingBuilder(map, metrics, style).build()) {
                    widenLabels(*layout, metrics.size, std::max(widest, kFullDetailWidth));
                    return layout;
                }
            }
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::gui
