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
    int labelLines = 2;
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

/// A position is a distance along the ring, clockwise. Adjacent nodes of a group are 1 apart.
class RingBuilder {
public:
    RingBuilder(const MapSnapshot& map, const MapMetrics& metrics, const RingStyle& style,
                double nameWidth)
        : m_map(map),
          m_metrics(metrics),
          m_style(style),
          m_labelWidth(findLabelWidth(nameWidth)),
          m_scale({kFlatness, 1}, style.stretch) {}

    std::optional<MapLayout> build() {
        assignPositions();
        m_layout.orbit = findOrbit();
        if (m_labelWidth < kMinLabelWidth || m_layout.orbit.height() < 4 * m_style.nodeRadius) {
            return std::nullopt;
        }
        m_layout.bandWidth = 2 * labelGap() - 6;
        if (m_localPosition) {
            placeNode(*m_map.localNode, *m_localPosition);
        }
        for (int i = 0; i < m_map.groups.size(); ++i) {
            placeGroup(i);
        }
        if (hostWidth() > 0) {
            placeHost();
        }
        if (m_map.partition) {
            placeCuts();
        }
        return hasOverlaps() ? std::nullopt : std::optional(m_layout);
    }

private:
    static constexpr double kFlatness = 1.6;
    static constexpr double kMinLabelWidth = 70;
    static constexpr double kMinRingWidth = 150;

    /// Returns the distance from a node's center to its label.
    double labelGap() const { return 1.25 * m_style.nodeRadius + 7; }
    double labelHeight() const { return m_style.labelLines * kMapLineHeight; }
    /// Returns how far a label at the top or the bottom moves outward, away from the links.
    double labelShift() const { return m_style.labelLines > 1 ? m_style.nodeRadius / 2 : 0; }
    double hostWidth() const {
        return std::min(m_metrics.hostLabelWidth, m_metrics.size.width() / 6);
    }
    /// Returns the width that the ring and its labels share.
    double findRoom() const {
        return m_metrics.size.width() - 2 * (kMapSideMargin + labelGap()) - hostWidth();
    }

    double findLabelWidth(double nameWidth) const {
        constexpr double kDetailLineWidth = 124;
        constexpr double kInlineDetailWidth = 80;
        // Details beside the names must not squeeze a crowded ring into a thin oval.
        const double roundWidth = std::min(
            m_metrics.size.height(), kMapLineHeight * static_cast<double>(m_map.nodes.size()));
        const double spare = (findRoom() - roundWidth) / 2 - nameWidth;
        const double wanted = m_style.labelLines > 1
                                  ? std::max(nameWidth, kDetailLineWidth)
                                  : nameWidth + std::clamp(spare, 0.0, kInlineDetailWidth);
        return std::min(wanted, (findRoom() - kMinRingWidth) / 2);
    }

    /// The gap between two groups has room for a title or a cut.
    double findGroupGap() const {
        if (m_map.groups.size() < 2) {
            return 1;
        }
        return m_map.partition || m_style.labelLines == 1 ? 2 : 1.3;
    }

    double findEnd(int group) const {
        return m_starts[group] + static_cast<double>(m_map.groups[group].nodes.size() - 1);
    }

    /// Returns the side of a partition that has the local node, or else the first side.
    int findLeftSide() const {
        for (int i = 0; i < m_map.groups.size(); ++i) {
            if (m_map.groups[i].nodes.contains(m_map.localNode.value_or(-1))) {
                return i;
            }
        }
        return 0;
    }

    void assignPositions() {
        const double gap = findGroupGap();
        for (int i = 0; i < m_map.groups.size(); ++i) {
            m_starts << m_length;
            m_length = findEnd(i) + gap;
        }
        m_left = -gap / 2;
        if (m_map.hasUngroupedLocalNode()) {
            // In a partition, a local node without a side stands on the cut.
            if (!m_map.partition) {
                m_length += gap;
                m_left = -gap;
            }
            m_localPosition = m_left;
        }
        if (m_map.partition) {
            m_left = (m_starts[findLeftSide()] + findEnd(findLeftSide())) / 2;
        }
    }

    QPointF findDirection(double position) const {
        return m_scale.at((position - m_left) / m_length - 0.25);
    }

    QPointF findPoint(double position) const {
        const QPointF unit = findDirection(position);
        const QRectF& orbit = m_layout.orbit;
        return orbit.center() + QPointF(unit.x() * orbit.width(), unit.y() * orbit.height()) / 2;
    }

    QRectF findOrbit() const {
        constexpr double kMaxHeightPerNode = 70;
        constexpr double kComfortableWidth = 280;
        const QSizeF& size = m_metrics.size;
        const bool hasTitles = !m_map.groups.value(0).title.isEmpty();
        const double bottom = labelHeight() / 2 + labelShift() + size.height() / 60 + 1;
        const double top = bottom + (hasTitles ? kMapLineHeight : 0);
        const double maxWidth = findRoom() - 2 * m_labelWidth;
        // The ring is higher than wide only if its labels need the height.
        const double roundHeight = std::max(maxWidth, m_length * labelHeight());
        const double height = std::min(
            {size.height() - top - bottom, kMaxHeightPerNode * (m_length + 1), roundHeight});
        double width = std::min(std::max(height * kFlatness, kComfortableWidth), maxWidth);
        if (m_map.nodes.size() == 1) {
            width = 0;
        }
        return makeRectAround(QPointF(size.width() + hostWidth(), size.height() + top - bottom) / 2,
                              {width, height});
    }

    QRectF makeBody(const QPointF& center) const {
        return makeRectAround(center, QSizeF(2, 2) * m_style.nodeRadius);
    }

    void placeNode(int node, double position) {
        const QPointF unit = findDirection(position);
        // The tolerance gives a node at the very top or bottom a definite side.
        const bool isLeft = unit.x() < -0.01;
        const double distance = labelGap() + m_labelWidth / 2;
        const QPointF offset(isLeft ? -distance : distance, unit.y() * labelShift());
        const QPointF center = findPoint(position);
        m_layout.nodes << PlacedNode{node, makeBody(center),
                                     makeRectAround(center + offset, {m_labelWidth, labelHeight()}),
                                     isLeft ? Qt::AlignRight : Qt::AlignLeft};
    }

    /// The title is a heading above the group's topmost label.
    void placeGroup(int index) {
        constexpr int kStepsPerRing = 48;
        constexpr double kTitlePadding = 12;
        const MapGroup& group = m_map.groups[index];
        for (int i = 0; i < group.nodes.size(); ++i) {
            placeNode(group.nodes[i], m_starts[index] + i);
        }
        if (group.title.isEmpty()) {
            return;
        }
        const PlacedNode topmost =
            std::ranges::min(m_layout.nodes.last(group.nodes.size()), {},
                             [](const PlacedNode& node) { return qRound(node.label.top()); });
        PlacedGroup placed{group, topmost.label.translated(0, -kMapLineHeight)};
        placed.title.setSize(
            {std::min(m_metrics.measureTitle(group.title) + kTitlePadding, m_labelWidth),
             kMapLineHeight - 1});
        if (topmost.alignment == Qt::AlignRight) {
            placed.title.moveRight(topmost.label.right());
        }
        // A stroke without a length is not painted.
        const double end = findEnd(index) + 0.01;
        // Each joint of a wide stroke is expensive to paint, so a short arc has few of them.
        const int steps = 1 + static_cast<int>(kStepsPerRing * (end - m_starts[index]) / m_length);
        for (int step = 0; step <= steps; ++step) {
            placed.arc << findPoint(std::lerp(m_starts[index], end, 1.0 * step / steps));
        }
        m_layout.groups << placed;
    }

    void placeHost() {
        const QRectF& orbit = m_layout.orbit;
        const QPointF center(orbit.left() - labelGap() - m_labelWidth - hostWidth() / 2 - 4,
                             orbit.center().y());
        const QPointF below(0, m_style.nodeRadius + kMapLineHeight + 4);
        m_layout.host = PlacedNode{
            0, makeBody(center), makeRectAround(center + below, {hostWidth(), 2 * kMapLineHeight}),
            Qt::AlignHCenter};
    }

    /// Two sides have one vertical cut. With more sides, the cuts meet in the center.
    void placeCuts() {
        const double reach = findGroupGap() / 2;
        QPointF middle = m_layout.orbit.center();
        if (m_map.partition->groupCount == 2) {
            const int side = findLeftSide();
            m_layout.cuts << QLineF(findPoint(m_starts[side] - reach),
                                    findPoint(findEnd(side) + reach));
            middle = m_layout.cuts[0].center();
        } else {
            for (const double start : m_starts) {
                m_layout.cuts << QLineF(middle, findPoint(start - reach));
            }
        }
        // The cut of a small side is too close to its nodes for the caption.
        const double leeway =
            std::max(0.0, (m_layout.orbit.width() - kMapCaptionSize.width()) / 2 - 2 * labelGap());
        const double center = m_layout.orbit.center().x();
        middle.setX(std::clamp(middle.x(), center - leeway, center + leeway));
        m_layout.cutCaption = makeRectAround(middle, kMapCaptionSize);
    }

    bool hasOverlaps() const {
        QList<QRectF> rects{m_layout.cutCaption};
        for (const PlacedGroup& group : m_layout.groups) {
            rects << group.title;
        }
        for (const PlacedNode& node : m_layout.nodes) {
            rects << node.body.adjusted(-1, -1, 1, 1) << node.label;
        }
        for (int i = 0; i < rects.size(); ++i) {
            for (int k = 0; k < i; ++k) {
                if (rects[i].intersects(rects[k])) {
                    return true;
                }
            }
        }
        return false;
    }

    const MapSnapshot& m_map;
    const MapMetrics& m_metrics;
    const RingStyle m_style;
    const double m_labelWidth;
    const EllipseScale m_scale;
    /// The position of each group's first node.
    QList<double> m_starts;
    std::optional<double> m_localPosition;
    /// The length of the ring, and the position at its left.
    double m_length = 0;
    double m_left = 0;
    MapLayout m_layout;
};

}  // namespace

std::optional<MapLayout> layOutRing(const MapSnapshot& map, const MapMetrics& metrics) {
    if (map.nodes.size() > kMaxLabeledMapNodes) {
        return std::nullopt;
    }
    const double nameWidth = measureWidestName(map, metrics);
    for (RingStyle style :
         {RingStyle{16, 2}, RingStyle{12, 2}, RingStyle{10, 1}, RingStyle{7, 1}}) {
        for (const double stretch : {1.3, 1.8, 2.5, 4.0, 8.0, 50.0}) {
            style.stretch = stretch;
            if (std::optional<MapLayout> layout =
                    RingBuilder(map, metrics, style, nameWidth).build()) {
                return layout;
            }
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::gui
