#include "gui/pages/map/map_painter.h"

#include <QPainter>
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_row.h"
#include "gui/models/logs/transmission_table_model.h"
#include "gui/models/nodes/node_order.h"
#include "gui/widgets/network_paint.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/receipt_glyph.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {
namespace {

constexpr std::array kMapGroupHues{&Theme::series1, &Theme::series2, &Theme::series3,
                                   &Theme::series6};

/// The painter is scaled to the zoom, so the fonts have fixed sizes and unhinted widths.
QFont makeMapFont(int pixels, QFont::Weight weight) {
    QFont font;
    font.setPixelSize(pixels);
    font.setWeight(weight);
    font.setHintingPreference(QFont::PreferVerticalHinting);
    return font;
}
QFont mapNameFont() {
    return makeMapFont(12, QFont::DemiBold);
}
QFont mapDetailFont() {
    return makeMapFont(11, QFont::Normal);
}
QFont mapPacketFont() {
    return makeMapFont(10, QFont::Medium);
}

double measureMapText(const QString& text, const QFont& font) {
    return std::ceil(QFontMetricsF(font).horizontalAdvance(text)) + 1;
}

QRectF growMapRect(const QRectF& rect, double margin) {
    return rect.adjusted(-margin, -margin, margin, margin);
}

QColor blendOver(const QColor& background, const QColor& color) {
    return QColor::fromRgbF(std::lerp(background.redF(), color.redF(), color.alphaF()),
                            std::lerp(background.greenF(), color.greenF(), color.alphaF()),
                            std::lerp(background.blueF(), color.blueF(), color.alphaF()));
}

QPainterPath toPainterPath(const MapRoute& route) {
    QPainterPath path(route.from);
    path.quadTo(route.control, route.to);
    return path;
}

class MapPainter {
public:
    MapPainter(QPainter& painter, const MapScene& scene)
        : m_painter(painter), m_scene(scene), m_map(scene.map), m_layout(scene.layout) {
        if (scene.message) {
            readMessage(*scene.message);
        }
    }

    void paint() {
        m_painter.setOpacity(m_scene.groupOpacity);
        if (isRing()) {
            paintRingBackground();
        } else {
            for (const PlacedGroup& group : m_layout.groups) {
                paintCard(group);
            }
        }
        paintPartition();
        paintFirstCopies();
        for (const PlacedNode& placed : m_layout.nodes) {
            const MapNode& node = m_map.nodes[placed.node];
            m_painter.setOpacity(node.isFilteredOut ? kDimmedOpacity : 1);
            if (isRing()) {
                paintSpoke(placed, node);
                paintDisc(placed, node);
                m_painter.setOpacity(m_painter.opacity() * m_scene.groupOpacity);
                paintLabel(placed, node);
            } else {
                paintSquare(placed, node);
            }
        }
        if (!m_layout.center.isEmpty()) {
            paintCenter();
        }
    }

private:
    using Status = events::RecipientStatus;
    using GroupCounts = QList<std::pair<MemberState, int>>;
    static constexpr double kDimmedOpacity = 0.25;
    static constexpr QSizeF kBadge{15, 15};

    bool isRing() const { return m_layout.form == MapLayout::Form::Ring; }
    QColor makeWash(const QColor& hue) const {
        return withOpacity(hue, m_colors.isDark ? 0.15 : 0.1);
    }
    StateColors findColors(MemberState state) const {
        return stateColors(m_map.isStale ? MemberState::Unknown : state);
    }
    static QRectF findLine(const QRectF& rect, int line) {
        return {rect.left(), rect.center().y() + (line - 1) * kMapLineHeight, rect.width(),
                kMapLineHeight};
    }

    void paintText(const QRectF& rect, const QString& text, const QFont& font, const QColor& color,
                   Qt::Alignment alignment = Qt::AlignHCenter) {
        m_painter.setFont(font);
        m_painter.setPen(color);
        m_painter.drawText(rect, static_cast<int>(alignment | Qt::AlignVCenter) | Qt::TextDontClip,
                           elideText(text, font, static_cast<int>(rect.width())));
    }

    void paintBox(const QRectF& rect, double radius, const QBrush& fill,
                  const QPen& pen = Qt::NoPen) {
        m_painter.setPen(pen);
        m_painter.setBrush(fill);
        m_painter.drawRoundedRect(rect, radius, radius);
    }

    void paintRingBackground() {
        if (m_layout.groups.size() != 1 && !m_map.partition) {
            m_painter.setPen(QPen(m_colors.border, 1, Qt::DashLine));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawEllipse(m_layout.orbit);
        }
        for (const PlacedGroup& placed : m_layout.groups) {
            paintBand(placed,
                      m_colors.*kMapGroupHues.at(m_scene.groupColors.value(placed.group.title)));
        }
        for (const MapLink& link : m_map.brokenLinks) {
            using Arrows = BrokenLinkStyle::Arrows;
            if (const std::optional<MapRoute> route = m_layout.findRoute(link.from, link.to)) {
                paintBrokenLink(m_painter, toPainterPath(*route),
                                {m_colors.error, link.isOneWay ? Arrows::Forward : Arrows::Both});
            }
        }
    }

    void paintBand(const PlacedGroup& placed, const QColor& hue) {
        QPainterPath arc;
        arc.addPolygon(placed.arc);
        // An opaque band hides the dashed orbit.
        const QColor color = blendOver(m_colors.surface, makeWash(hue));
        m_painter.strokePath(arc, QPen(color, m_layout.bandWidth, Qt::SolidLine, Qt::RoundCap));
        if (!placed.title.isEmpty()) {
            paintBox(placed.title, 4, m_colors.surface, withOpacity(hue, kDimmedOpacity));
            paintText(growMapRect(placed.title, -4), placed.group.title, m_detailFont, hue);
        }
    }

    void readMessage(const events::MessageRecord& message) {
        if (!hasSpread(message)) {
            for (const events::RecipientResult& result : message.recipients) {
                m_receipts.insert(NodeName(result.node), result.status());
            }
            return;
        }
        for (const NodeName& node : listUnknownRecipients(message)) {
            m_missed << node;
        }
        for (const events::Transmission& copy : message.transmissions) {
            if (copy.isFirstCopy && isRing()) {
                m_firstCopies.insert(NodeName(copy.to), copy);
            }
        }
    }

    /// The times are in the labels of the nodes. On the arrows, they would hide the crossings.
    void paintFirstCopies() {
        const QPen pen(m_messageColor, 1.5, Qt::SolidLine, Qt::FlatCap);
        for (const events::Transmission& copy : std::as_const(m_firstCopies)) {
            const std::optional<MapRoute> route =
                m_layout.findRoute(m_map.find(NodeName(copy.from)), m_map.find(NodeName(copy.to)));
            if (route) {
                m_painter.strokePath(toPainterPath(*route), pen);
                paintArrow(m_painter, {route->to - route->directionAt(0.95), route->to},
                           m_messageColor, 1);
            }
        }
    }

    void paintPartition() {
        if (m_layout.cuts.isEmpty()) {
            return;
        }
        for (const QLineF& cut : m_layout.cuts) {
            paintBrokenLink(m_painter, cut, {.color = m_colors.error, .crossSize = 5});
        }
        const MapPartition& partition = *m_map.partition;
        QString text = MapText::tr("Partition:\n%1 groups").arg(partition.groupCount);
        if (partition.brokenLinks > 0) {
            text = MapText::tr("%1 of %2 tested\nlinks down")
                       .arg(partition.brokenLinks)
                       .arg(partition.testedLinks);
        }
        for (const int line : {0, 1}) {
            paintText(findLine(m_layout.cutCaption, line), text.section(u'\n', line, line),
                      m_detailFont, m_colors.error);
        }
    }

    /// A node has a line only if its pings have a result.
    void paintSpoke(const PlacedNode& placed, const MapNode& node) {
        if (!m_map.hasCenter) {
            return;
        }
        const QLineF spoke = m_layout.findSpoke(placed);
        if (node.losesPings) {
            paintBrokenLink(m_painter, spoke, {m_colors.error});
        } else if (!node.rttText.isEmpty() && !m_map.isStale) {
            m_painter.setPen(m_scene.selection.contains(node.name) ? m_colors.focus
                                                                   : m_colors.borderStrong);
            m_painter.drawLine(spoke);
        }
    }

    void paintDisc(const PlacedNode& placed, const MapNode& node) {
        const QRectF& body = placed.body;
        const StateColors colors = findColors(node.state);
        const QPointF center = body.center();
        const double radius = body.width() / 2;
        const bool isGray = colors.fill == colors.tint;
        QColor outline = isGray ? colors.outline : colors.fill;
        if (placed.node == m_map.localNode) {
            constexpr double kHaloWidth = 6;
            outline = m_colors.focus;
            paintBox(growMapRect(body, kHaloWidth), radius + kHaloWidth,
                     withOpacity(outline, kDimmedOpacity));
        }
        paintNodeBody(m_painter, center, radius + 1, {m_colors.surface, m_colors.surface});
        paintNodeBody(m_painter, center, radius - 1,
                      {colors.tint, node.timer ? colors.tint : outline, node.hasEnded()});
        if (node.timer) {
            paintTimerRing(m_painter, center, radius, node.timer->share, outline);
        }
        paintGlyph(m_painter, makeRectAround(center, body.size() / 2), severityGlyph(node.state),
                   m_map.isStale);
        if (m_scene.selection.contains(node.name)) {
            paintNodeSelection(m_painter, center, radius, m_colors.focus);
        }
        paintBadges(growMapRect(body, -4), node);
    }

    void paintBadges(const QRectF& body, const MapNode& node) {
        if (node.hasFinding()) {
            paintGlyph(m_painter, makeRectAround(body.topLeft(), kBadge),
                       severityGlyph(node.findingSeverity));
        }
        if (m_receipts.contains(node.name) && !node.hasEnded()) {
            paintReceiptGlyph(m_painter, makeRectAround(body.topRight(), kBadge),
                              m_receipts[node.name]);
        } else if (m_missed.contains(node.name)) {
            paintReceiptGlyph(m_painter, makeRectAround(body.topRight(), kBadge), Status::Unknown);
        }
    }

    /// Returns the state and the timer or the RTT, or only the more important one.
    QString describeNode(const MapNode& node, double width) const {
        QString value = node.losesPings ? MapText::tr("no ack") : node.rttText;
        if (node.timer) {
            value = MapText::tr("at most %1 s").arg(node.timer->remaining.count());
        }
        if (node.stateText.isEmpty()) {
            return value.isEmpty() ? TextFormat::stateLabel(node.state) : value;
        }
        QString both = TextFormat::joinList({node.stateText, value});
        if (!value.isEmpty() && measureMapText(both, m_detailFont) <= width) {
            return both;
        }
        return node.timer ? value : node.stateText;
    }

    void paintLabel(const PlacedNode& placed, const MapNode& node) {
        paintText(findLine(placed.label, 0), node.label(), m_nameFont,
                  node.hasEnded() ? m_colors.text2 : m_colors.text, placed.alignment);
        QString detail = describeNode(node, placed.label.width());
        QColor color = findColors(node.state).text;
        if (m_missed.contains(node.name) && !node.timer) {
            detail = MapText::tr("no copy seen");
            color = m_messageColor;
        } else if (m_firstCopies.contains(node.name) && !node.timer) {
            detail = formatElapsed(m_firstCopies[node.name]);
            color = m_messageColor;
        } else if (placed.node == m_map.localNode && node.stateText.isEmpty()) {
            detail = m_scene.center.role;
            color = m_colors.link;
        }
        paintText(findLine(placed.label, 1), detail, m_detailFont, color, placed.alignment);
    }

    void paintCenter() {
        const MapNode* node = m_map.localNode ? &m_map.nodes[*m_map.localNode] : nullptr;
        const bool isDimmed = node && node->isFilteredOut;
        m_painter.setOpacity(isDimmed ? kDimmedOpacity : 1);
        const QRectF& pill = m_layout.center;
        const QRectF halo = growMapRect(pill, 4);
        const bool isSelected = node && m_scene.selection.contains(node->name);
        paintBox(halo, halo.height() / 2, makeWash(m_colors.focus),
                 isSelected ? QPen(m_colors.focus, 3) : QPen(Qt::NoPen));
        // A host is only outlined, because it is not a member.
        paintBox(pill, pill.height() / 2, node ? m_colors.accent : m_colors.surface,
                 QPen(m_colors.accent, 1.5));
        const QColor color = node && !isDimmed ? m_colors.onAccent : m_colors.text;
        constexpr double kTextInset = 7;
        const QRectF text = pill.adjusted(kTextInset, 0, -kTextInset, 0);
        // A wider pill would leave no room for packets, so a long name has the smaller font.
        const bool nameFits = measureMapText(m_scene.center.name, m_nameFont) <= text.width();
        paintText(isRing() ? findLine(text, 0) : text, m_scene.center.name,
                  nameFits ? m_nameFont : m_detailFont, color);
        if (isRing()) {
            paintText(findLine(text, 1).translated(0, -1), m_scene.center.role, m_detailFont,
                      color);
        }
        if (node) {
            paintBadges(growMapRect(pill, -4), *node);
        }
        if (node && node->state != MemberState::Alive) {
            paintGlyph(m_painter, makeRectAround(growMapRect(pill, -4).bottomRight(), kBadge),
                       severityGlyph(node->state), m_map.isStale);
        }
    }

    void paintSquare(const PlacedNode& placed, const MapNode& node) {
        constexpr double kAliveOpacity = 0.5;
        const QRectF& body = placed.body;
        const double radius = body.width() / 5;
        const QRectF mark = makeRectAround(body.center(), body.size().boundedTo(kBadge));
        const StateColors colors = findColors(node.state);
        if (node.state != MemberState::Alive) {
            const bool hasFrame =
                placed.label.isEmpty() && (node.hasFinding() || body.width() > mark.width());
            const QPen frame(colors.fill, node.hasFinding() ? 2 : 1);
            paintBox(body, radius, colors.tint, hasFrame ? frame : QPen(Qt::NoPen));
            paintGlyph(m_painter, growMapRect(mark, -mark.width() / 12), severityGlyph(node.state),
                       m_map.isStale);
        } else if (node.hasFinding()) {
            paintBox(body, radius, severityColors(node.findingSeverity).tint);
            paintGlyph(m_painter, mark, severityGlyph(node.findingSeverity));
        } else {
            paintBox(body, radius,
                     withOpacity(m_map.isStale ? colors.outline : colors.fill, kAliveOpacity));
        }
        const Status receipt = m_receipts.value(node.name, Status::Unknown);
        const bool isMarked = receipt != Status::Unknown || m_missed.contains(node.name);
        if (isMarked && !node.isUnhealthy() && !node.hasEnded()) {
            paintReceiptGlyph(m_painter, mark, receipt);
        }
        if (m_scene.selection.contains(node.name)) {
            paintBox(growMapRect(body | placed.label, 1), radius, Qt::NoBrush,
                     QPen(m_colors.focus, 2));
        }
        if (!placed.label.isEmpty()) {
            paintText(placed.label, node.name.escaped(), m_detailFont, m_colors.text,
                      Qt::AlignLeft);
        }
    }

    /// Returns the most urgent state first.
    GroupCounts countStates(const MapGroup& group) const {
        std::map<MemberState, int> byState;
        for (const int node : group.nodes) {
            ++byState[m_map.nodes[node].state];
        }
        GroupCounts counts(byState.begin(), byState.end());
        std::ranges::sort(counts, {}, [](const auto& entry) { return stateRank(entry.first); });
        return counts;
    }

    /// Uses words if they fit, and otherwise as many glyphs with numbers as fit.
    void paintCounts(QRectF rect, const GroupCounts& counts) {
        constexpr double kGlyphSide = 11;
        constexpr double kSpacing = 4;
        QStringList parts;
        for (const auto& [state, count] : counts) {
            parts << MapText::tr("%1 %2", "count and state")
                         .arg(TextFormat::number(count), TextFormat::stateLabel(state));
        }
        const QString words = TextFormat::joinList(parts);
        if (measureMapText(words, m_detailFont) <= rect.width()) {
            paintText(rect, words, m_detailFont, m_colors.text2, Qt::AlignLeft);
            return;
        }
        for (const auto& [state, count] : counts) {
            const QString number = TextFormat::number(count);
            const double width = kMapLineHeight + measureMapText(number, m_detailFont);
            if (width > rect.width()) {
                return;
            }
            paintGlyph(m_painter, {rect.topLeft(), QSizeF(kGlyphSide, rect.height())},
                       severityGlyph(state), m_map.isStale);
            paintText(rect.adjusted(kMapLineHeight - 1, 0, 0, 0), number, m_detailFont,
                      findColors(state).text, Qt::AlignLeft);
            rect.setLeft(rect.left() + width + kSpacing);
        }
    }

    void paintCard(const PlacedGroup& placed) {
        constexpr double kSpacing = 8;
        const MapGroup& group = placed.group;
        const bool isFilteredOut = std::ranges::all_of(
            group.nodes, [this](int node) { return m_map.nodes[node].isFilteredOut; });
        m_painter.setOpacity(isFilteredOut ? kDimmedOpacity : 1);
        paintBox(growMapRect(placed.card, -0.5), kSpacing, m_colors.sunken, m_colors.border);
        const QString title = group.title.isEmpty() ? MapText::tr("Nodes") : group.title;
        paintText(placed.title, title, m_nameFont, m_colors.text, Qt::AlignLeft);
        const GroupCounts counts = countStates(group);
        const QRectF rest =
            placed.title.adjusted(measureMapText(title, m_nameFont) + kSpacing, 0, 0, 0);
        if (m_layout.form == MapLayout::Form::Squares) {
            paintCounts(rest, counts);
        } else {
            paintSummary(placed, counts);
        }
        m_painter.setOpacity(1);
    }

    void paintSummary(const PlacedGroup& placed, const GroupCounts& counts) {
        constexpr double kMinSegment = 5;
        const double perNode =
            (placed.bar.width() - kMinSegment * static_cast<double>(counts.size())) /
            static_cast<double>(placed.group.nodes.size());
        QRectF segment = placed.bar;
        for (const auto& [state, count] : counts) {
            const StateColors colors = findColors(state);
            segment.setWidth(kMinSegment + perNode * count);
            paintBox(segment.adjusted(0, 0, -1, 0), 2, colors.fill);
            segment.moveLeft(segment.right());
        }
        paintCounts(placed.counts, counts);
        if (placed.unlistedCount > 0) {
            paintText(placed.note,
                      MapText::tr("%1 more").arg(TextFormat::number(placed.unlistedCount)),
                      m_detailFont, m_colors.text2, Qt::AlignLeft);
        }
    }

    QPainter& m_painter;
    const MapScene& m_scene;
    const MapSnapshot& m_map;
    const MapLayout& m_layout;
    const Theme& m_colors = theme();
    const QFont m_nameFont = mapNameFont();
    const QFont m_detailFont = mapDetailFont();
    const QColor m_messageColor = packetColor(capture::PacketKind::User);
    /// For a selected message without a spread.
    QMap<NodeName, Status> m_receipts;
    /// For the selected spread: the nodes without a copy, and the first copy to each other node.
    QSet<NodeName> m_missed;
    QMap<NodeName, events::Transmission> m_firstCopies;
};

}  // namespace

void assignGroupColors(MapScene& scene) {
    QMap<QString, std::size_t> colors;
    std::array<int, kMapGroupHues.size()> uses{};
    const auto assign = [&](const QString& title, std::size_t color) {
        colors[title] = color;
        ++uses.at(color);
    };
    for (const MapGroup& group : std::as_const(scene.map.groups)) {
        if (scene.groupColors.contains(group.title)) {
            assign(group.title, scene.groupColors[group.title]);
        }
    }
    for (const MapGroup& group : std::as_const(scene.map.groups)) {
        if (!colors.contains(group.title)) {
            assign(group.title,
                   static_cast<std::size_t>(std::ranges::min_element(uses) - uses.begin()));
        }
    }
    scene.groupColors = colors;
}

MapMetrics makeMapMetrics(const QSizeF& size, const MapCenter& center) {
    return {size,
            std::max(measureMapText(center.name, mapNameFont()),
                     measureMapText(center.role, mapDetailFont())),
            [font = mapNameFont()](const QString& text) { return measureMapText(text, font); },
            [font = mapDetailFont()](const QString& text) { return measureMapText(text, font); }};
}

void paintMap(QPainter& painter, const MapScene& scene) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    MapPainter(painter, scene).paint();
    painter.restore();
}

PacketSprite::PacketSprite(MapPacket packet, const MapRoute& route, double progress)
    : m_packet(std::move(packet)) {
    constexpr double kFadeShare = 0.12;
    constexpr double kTipLength = 8;
    constexpr double kTrailLength = 40;
    m_opacity = std::min({progress / kFadeShare, (1 - progress) / kFadeShare, 1.0});
    if (m_packet.isDot()) {
        m_pill = QRectF(route.pointAt(progress), QSizeF(0, 0));
        m_arrow = {m_pill.center(), m_pill.center()};
        return;
    }
    const QPointF direction = route.directionAt(progress);
    const QSizeF size = measurePacketPill(m_packet.label, mapPacketFont());
    const double reach = measurePillRadius(size, direction);
    const double length = std::max(QLineF(route.from, route.to).length(), 1.0);
    // The pill stays between the two nodes, unless the route is too short for a visible movement.
    const double inset = std::min(reach / length, 0.25);
    const double t = std::lerp(inset, 1 - inset, progress);
    m_pill = makeRectAround(route.pointAt(t), size);
    m_arrow = {route.pointAt(std::max(t - (reach + kTrailLength) / length, 0.0)),
               m_pill.center() + direction * (reach + kTipLength)};
}

void PacketSprite::avoidLabels(const std::vector<PacketSprite>& others) {
    const auto overlaps = [this](const PacketSprite& other) {
        return m_pill.intersects(other.m_pill);
    };
    if (std::ranges::any_of(others, overlaps)) {
        m_pill = QRectF(m_pill.center(), QSizeF(0, 0));
    }
}

QRectF PacketSprite::bounds() const {
    constexpr double kArrowMargin = 6;
    return growMapRect(m_pill | QRectF(m_arrow.p1(), m_arrow.p2()).normalized(), kArrowMargin);
}

void PacketSprite::paint(QPainter& painter) const {
    const QColor color = packetColor(m_packet.kind);
    if (m_packet.isDot()) {
        constexpr double kDotOpacity = 0.45;
        painter.setOpacity(m_opacity * kDotOpacity);
        paintPacketDot(painter, m_pill.center(), 3, color);
        return;
    }
    painter.setOpacity(m_opacity);
    QLinearGradient trail(m_arrow.p1(), m_pill.center());
    trail.setStops({{0, withOpacity(color, 0)}, {1, color}});
    painter.setPen(QPen(trail, 3));
    painter.drawLine(m_arrow.p1(), m_pill.center());
    paintArrow(painter, {m_pill.center(), m_arrow.p2()}, color, 1);
    if (m_pill.isEmpty()) {
        return;
    }
    paintPacketPill(painter, m_pill, m_packet.label, {color, theme().surface, mapPacketFont()});
}

}  // namespace swimscope::gui
