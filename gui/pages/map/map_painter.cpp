#include "gui/pages/map/map_painter.h"

#include <QMap>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/console_row.h"
#include "gui/models/nodes/node_order.h"
#include "gui/widgets/network_paint.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/receipt_glyph.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {
namespace {

constexpr double kMapPacketRadius = 3.5;

/// The painter is scaled to the zoom, so the fonts have fixed sizes and unhinted widths.
QFont makeMapFont(int pixels, QFont::Weight weight) {
    QFont font;
    font.setPixelSize(pixels);
    font.setWeight(weight);
    font.setHintingPreference(QFont::PreferVerticalHinting);
    return font;
}
QFont mapNameFont() {
    return makeMapFont(13, QFont::DemiBold);
}
QFont mapPlainNameFont() {
    return makeMapFont(13, QFont::Normal);
}
QFont mapDetailFont() {
    return makeMapFont(12, QFont::Normal);
}
QFont mapTagFont() {
    return makeMapFont(11, QFont::Medium);
}

double measureMapText(const QString& text, const QFont& font) {
    return std::ceil(QFontMetricsF(font).horizontalAdvance(text)) + 1;
}

QRectF growMapRect(const QRectF& rect, double margin) {
    return rect.adjusted(-margin, -margin, margin, margin);
}

/// Paints one scene, from back to front. MapLayout has placed all items, so this class decides only
/// their appearance. Lengths are in pixels at 100% zoom. Each function sets the pen, the brush and
/// the font that it needs. The opacity is set in paint(), paintRing() and paintCards().
class MapPainter {
public:
    MapPainter(QPainter& painter, const MapScene& scene)
        : m_painter(painter), m_scene(scene), m_map(scene.map), m_layout(scene.layout) {
        if (scene.message) {
            readMessage(*scene.message);
        }
    }

    void paint() {
        if (isRing()) {
            paintRing();
        } else {
            paintCards();
        }
        m_painter.setOpacity(1);
        if (m_layout.host) {
            paintHost(*m_layout.host);
        }
        if (!m_map.nodes.isEmpty()) {
            paintFooter();
        }
    }

private:
    using Status = events::RecipientStatus;
    using GroupCounts = QList<std::pair<MemberState, int>>;
    static constexpr double kDimmedOpacity = 0.25;
    static constexpr QSizeF kBadge{14, 14};
    static constexpr double kSelectionStroke = 2;

    bool isRing() const { return m_layout.form == MapLayout::Form::Ring; }
    bool isSelected(int node) const { return m_scene.selection.contains(m_map.nodes[node].name); }
    StateColors findColors(MemberState state) const {
        return stateColors(m_map.isStale ? MemberState::Unknown : state);
    }
    static double findSquareCornerRadius(const QRectF& body) { return body.width() / 5; }
    /// Returns line 0 or 1 of a text of two lines that is centered in `rect`.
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

    void readMessage(const events::MessageRecord& message) {
        for (const events::Transmission& copy : message.transmissions) {
            if (copy.isFirstCopy && hasSpread(message)) {
                m_receipts.insert(NodeName(copy.to), Status::Sent);
                addFirstCopy(copy);
            }
        }
        for (const events::RecipientResult& result : message.recipients) {
            if (result.status() != Status::Unknown || !events::isRelayedUnseen(message)) {
                m_receipts.insert(NodeName(result.node), result.status());
            }
        }
    }

    void addFirstCopy(const events::Transmission& copy) {
        const std::optional<int> to = isRing() ? m_map.find(NodeName(copy.to)) : std::nullopt;
        if (!to) {
            return;
        }
        const std::optional<int> from = m_map.find(NodeName(copy.from));
        const std::optional<QLineF> route = m_layout.findRoute(from, to);
        // Only the session's own message can have come from the host.
        if (route && (from || m_scene.message->isOutgoing())) {
            m_firstCopies << *route;
        }
    }

    /// The discs move to their new groups, while everything else fades in.
    void paintRing() {
        m_painter.setOpacity(m_scene.groupOpacity);
        paintBands();
        paintLinks();
        paintBrokenLinks();
        for (const QLineF& route : std::as_const(m_firstCopies)) {
            paintCopyArrow(route);
        }
        paintPartition();
        for (const PlacedNode& placed : m_layout.nodes) {
            const MapNode& node = m_map.nodes[placed.node];
            const double opacity = node.isFilteredOut ? kDimmedOpacity : 1;
            m_painter.setOpacity(opacity);
            paintDisc(placed, node);
            m_painter.setOpacity(opacity * m_scene.groupOpacity);
            paintLabel(placed, node);
        }
    }

    void paintCards() {
        for (const PlacedGroup& placed : m_layout.groups) {
            const bool isFilteredOut = std::ranges::all_of(
                placed.group.nodes, [this](int node) { return m_map.nodes[node].isFilteredOut; });
            m_painter.setOpacity(isFilteredOut ? kDimmedOpacity : 1);
            paintCard(placed);
        }
        m_painter.setOpacity(1);
        paintPartition();
        for (const PlacedNode& placed : m_layout.nodes) {
            const MapNode& node = m_map.nodes[placed.node];
            m_painter.setOpacity(node.isFilteredOut ? kDimmedOpacity : 1);
            paintSquare(placed, node);
            paintSquareLabel(placed, node);
        }
    }

    void paintBands() {
        constexpr double kBandOpacity = 0.07;
        constexpr double kTitleOpacity = 0.1;
        const QPen pen(withOpacity(m_colors.series1, kBandOpacity), m_layout.bandWidth,
                       Qt::SolidLine, Qt::RoundCap);
        for (const PlacedGroup& placed : m_layout.groups) {
            if (!m_map.partition) {
                QPainterPath arc;
                arc.addPolygon(placed.arc);
                m_painter.strokePath(arc, pen);
            } else if (!placed.group.nodes.isEmpty() && findSide(placed.group.nodes.first())) {
                paintRegion(placed.arc);
            }
            paintBox(placed.title, placed.title.height() / 2,
                     withOpacity(m_colors.series1, kTitleOpacity));
            paintText(placed.title, placed.group.title, mapTagFont(), m_colors.text2);
        }
    }

    /// Fills one side of a partition. An outline would cross the labels.
    void paintRegion(const QList<QPointF>& arc) {
        m_painter.setPen(QPen(m_colors.infoTint, m_layout.bandWidth, Qt::SolidLine, Qt::RoundCap,
                              Qt::RoundJoin));
        m_painter.setBrush(m_colors.infoTint);
        m_painter.drawPolygon(arc);
    }

    /// Returns the side of the partition that has `node`, if there is one.
    std::optional<int> findSide(int node) const {
        const int sideCount = m_map.partition ? m_map.partition->groupCount : 0;
        for (int side = 0; side < sideCount; ++side) {
            if (m_map.groups[side].nodes.contains(node)) {
                return side;
            }
        }
        return std::nullopt;
    }

    bool isAcrossPartition(int node) const {
        if (!m_map.localNode) {
            return false;
        }
        const std::optional<int> side = findSide(node);
        const std::optional<int> localSide = findSide(*m_map.localNode);
        return side && localSide && side != localSide;
    }

    /// A finding replaces the glyph of an alive node. Any other state is a warning in itself.
    static Glyph chooseGlyph(const MapNode& node) {
        const bool showsFinding = node.state == MemberState::Alive && node.hasFinding();
        return showsFinding ? severityGlyph(node.findingSeverity) : severityGlyph(node.state);
    }

    /// All links of a large ring would fill it, so it has only those of the selected nodes.
    void paintLinks() {
        constexpr int kMaxMeshNodes = 16;
        constexpr double kLinkOpacity = 0.17;
        constexpr double kSelectedLinkOpacity = 0.6;
        const bool hasMesh = m_map.nodes.size() <= kMaxMeshNodes;
        const bool needsOrbit = !hasMesh || m_map.links.isEmpty();
        if (needsOrbit && m_map.nodes.size() > 2) {
            m_painter.setPen(QPen(m_colors.border, 1, Qt::DotLine));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawEllipse(m_layout.orbit);
        }
        for (const MapLink& link : m_map.links) {
            const bool isEmphasized = isSelected(link.from) || isSelected(link.to);
            if (hasMesh || isEmphasized) {
                const double opacity = isEmphasized ? kSelectedLinkOpacity : kLinkOpacity;
                // A cosmetic pen is several times faster than a scaled one.
                m_painter.setPen(QPen(withOpacity(m_colors.series1, opacity), 0));
                m_painter.drawLine(m_layout.findRoute(link.from, link.to).value_or(QLineF()));
            }
        }
    }

    void paintBrokenLinks() {
        using Arrows = BrokenLinkStyle::Arrows;
        constexpr double kNearTarget = 0.8;
        for (const MapLink& link : m_map.brokenLinks) {
            if (const std::optional<QLineF> route = m_layout.findRoute(link.from, link.to)) {
                paintBrokenLink(m_painter, *route,
                                {m_colors.error, link.isOneWay ? Arrows::Forward : Arrows::Both});
            }
        }
        for (const PlacedNode& placed : m_layout.nodes) {
            const std::optional<QLineF> route = m_layout.findRoute(m_map.localNode, placed.node);
            if (route && m_map.nodes[placed.node].losesPings) {
                paintBrokenLink(m_painter, *route,
                                {.color = m_colors.error, .crossPosition = kNearTarget});
            }
        }
    }

    /// paintArrow() scales the head with the width. To keep the head small, the shaft is painted
    /// again with a wider pen.
    void paintCopyArrow(QLineF line) {
        constexpr double kSmallHeadStroke = 0.5;
        constexpr double kShaftInset = 8;
        constexpr double kShaftStroke = 1.75;
        paintArrow(m_painter, line, m_messageColor, kSmallHeadStroke);
        line.setLength(std::max(line.length() - kShaftInset, 1.0));
        m_painter.setPen(QPen(m_messageColor, kShaftStroke, Qt::SolidLine, Qt::RoundCap));
        m_painter.drawLine(line);
    }

    /// Returns two lines.
    static QString describePartition(const MapPartition& partition) {
        if (partition.brokenLinks > 0) {
            return MapText::tr("%1 of %2 tested\nlinks down")
                .arg(partition.brokenLinks)
                .arg(partition.testedLinks);
        }
        return MapText::tr("Partition:\n%1 groups").arg(partition.groupCount);
    }

    void paintPartition() {
        constexpr double kCutStroke = 1.5;
        constexpr double kPadding = 3;
        constexpr double kCornerRadius = 8;
        if (m_layout.cuts.isEmpty()) {
            return;
        }
        m_painter.setPen(QPen(m_colors.error, kCutStroke, Qt::DashLine, Qt::RoundCap));
        m_painter.drawLines(m_layout.cuts);
        paintBox(m_layout.cutCaption.adjusted(0, -kPadding, 0, kPadding), kCornerRadius,
                 m_colors.errorTint);
        const QString text = describePartition(*m_map.partition);
        for (const int line : {0, 1}) {
            paintText(findLine(m_layout.cutCaption, line), text.section(u'\n', line, line),
                      m_detailFont, m_colors.error);
        }
    }

    /// From the center outward, a disc has a glyph, a rim, the suspicion timer and the selection.
    void paintDisc(const PlacedNode& placed, const MapNode& node) {
        constexpr double kGlyphSidePerRadius = 0.9;
        constexpr double kMinGlyphSide = 9;
        constexpr double kTimerGap = 2;
        constexpr double kSelectionGap = 3;
        const QRectF& body = placed.body;
        const double radius = body.width() / 2;
        const StateColors colors = findColors(node.state);
        // The fill of a left or unknown node is too pale for a line.
        const QColor hue = colors.fill == colors.tint ? colors.outline : colors.fill;
        paintRim(body, node, placed.node == m_map.localNode ? m_colors.series1 : hue);
        const double glyphSide = std::max(radius * kGlyphSidePerRadius, kMinGlyphSide);
        paintGlyph(m_painter, makeRectAround(body.center(), {glyphSide, glyphSide}),
                   chooseGlyph(node), m_map.isStale);
        if (node.timer) {
            paintTimerRing(m_painter, body.center(), radius + kTimerGap, node.timer->share, hue);
        }
        if (isSelected(placed.node)) {
            const double gap = node.timer ? 2 * kSelectionGap : kSelectionGap;
            paintBox(growMapRect(body, gap), radius + gap, Qt::NoBrush,
                     QPen(m_colors.focus, kSelectionStroke));
        }
        paintReceiptBadge(body, node);
        paintInjectedFault(placed, node.injectedFault);
    }

    /// The rim shows the delivery of a selected message, or else has `color`.
    void paintRim(const QRectF& body, const MapNode& node, const QColor& color) {
        constexpr double kHaloOpacity = 0.16;
        const double radius = body.width() / 2;
        paintBox(body, radius, m_colors.surface);
        if (m_receipts.contains(node.name)) {
            const double rimWidth = radius * 0.36;
            paintReceiptShape(m_painter, body, radius, m_receipts[node.name]);
            paintBox(growMapRect(body, -rimWidth), radius, m_colors.surface);
        } else {
            const double haloWidth = radius / 4;
            const double stroke = radius / 10;
            paintBox(growMapRect(body, 1), radius + 1, withOpacity(color, kHaloOpacity));
            paintBox(growMapRect(body, -haloWidth), radius, m_colors.surface, QPen(color, stroke));
        }
    }

    /// The word shows the fault that the user has caused, whatever the cluster has detected.
    void paintInjectedFault(const PlacedNode& placed, const QString& fault) {
        constexpr double kPadding = 5;
        constexpr double kDrop = 2;
        constexpr double kLabelGap = 3;
        if (fault.isEmpty()) {
            return;
        }
        const QSizeF size(measureMapText(fault, mapTagFont()) + 2 * kPadding, kMapLineHeight);
        QRectF tag = makeRectAround({placed.body.center().x(), placed.body.bottom() + kDrop}, size);
        // A long word extends away from the node's label.
        if (placed.alignment == Qt::AlignLeft) {
            tag.moveRight(std::min(tag.right(), placed.label.left() - kLabelGap));
        } else {
            tag.moveLeft(std::max(tag.left(), placed.label.right() + kLabelGap));
        }
        paintBox(tag, size.height() / 2, m_colors.text);
        paintText(tag, fault, mapTagFont(), m_colors.surface);
    }

    void paintReceiptBadge(const QRectF& body, const MapNode& node) {
        constexpr double kMaxShare = 0.75;
        // A badge at the corner of `body` would be detached from the disc.
        const QRectF inner = growMapRect(body, -body.width() / 12);
        const QSizeF size = kBadge.boundedTo(inner.size() * kMaxShare);
        const Status receipt = m_receipts.value(node.name, Status::Unknown);
        if (receipt == Status::Confirmed || receipt == Status::Failed) {
            const QRectF badge = makeRectAround(inner.topRight(), size);
            paintBox(growMapRect(badge, 1), size.width(), m_colors.surface);
            paintReceiptGlyph(m_painter, growMapRect(badge, -1), receipt);
        }
    }

    /// Returns the state and the timer or the RTT, or only the more important one.
    QString describeNode(int index, double width) const {
        const MapNode& node = m_map.nodes[index];
        // An RTT would contradict the line between the sides.
        const QString rtt = isAcrossPartition(index) ? QString() : node.rttText;
        QString value = node.losesPings ? MapText::tr("no ack") : rtt;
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

    struct Detail {
        QString text;
        QColor color;
    };

    Detail chooseDetail(int index, double width) const {
        const MapNode& node = m_map.nodes[index];
        if (node.state != MemberState::Alive) {
            return {describeNode(index, width), findColors(node.state).text};
        }
        if (index == m_map.localNode && node.stateText.isEmpty()) {
            return {MapText::tr("local node"), m_colors.link};
        }
        return {describeNode(index, width), node.losesPings ? m_colors.error : m_colors.text2};
    }

    /// Returns true for the nodes whose names must catch the eye.
    bool isAlarming(const MapNode& node) const {
        return node.isUnhealthy() && node.state != MemberState::Unknown && !m_map.isStale;
    }

    /// Only an alarming name is bold. It is painted on a tag, which is solid for a dead node.
    void paintName(const QRectF& rect, const MapNode& node, const QFont& plainFont,
                   Qt::Alignment alignment) {
        constexpr double kPadding = 3;
        constexpr double kCornerRadius = 4;
        if (!isAlarming(node)) {
            paintText(rect, node.label(), plainFont,
                      node.hasEnded() ? m_colors.text2 : m_colors.text, alignment);
            return;
        }
        const StateColors colors = node.state == MemberState::Alive
                                       ? severityColors(node.findingSeverity)
                                       : stateColors(node.state);
        const bool fitsInBold = measureMapText(node.label(), m_nameFont) <= rect.width();
        const QFont& font = fitsInBold ? m_nameFont : plainFont;
        const double width = std::min(measureMapText(node.label(), font), rect.width());
        const double left = alignment == Qt::AlignLeft ? rect.left() : rect.right() - width;
        const QRectF tag = makeRectAround({left + width / 2, rect.center().y()},
                                          {width + 2 * kPadding, kMapLineHeight});
        const bool isSolid = node.state == MemberState::Dead;
        paintBox(tag, kCornerRadius, isSolid ? colors.text : colors.tint);
        paintText(rect, node.label(), font, isSolid ? m_colors.surface : colors.text, alignment);
    }

    /// In a label of one line, the detail follows the name if both fit.
    void paintLabel(const PlacedNode& placed, const MapNode& node) {
        constexpr double kSpacing = 7;
        QRectF nameRect = findLine(placed.label, 0);
        QRectF detailRect = findLine(placed.label, 1);
        if (placed.label.height() < 2 * kMapLineHeight) {
            const QFont& font = isAlarming(node) ? m_nameFont : m_plainNameFont;
            const double taken = measureMapText(node.label(), font) + kSpacing;
            nameRect = placed.label;
            detailRect = placed.alignment == Qt::AlignLeft ? nameRect.adjusted(taken, 0, 0, 0)
                                                           : nameRect.adjusted(0, 0, -taken, 0);
        }
        paintName(nameRect, node, m_plainNameFont, placed.alignment);
        const Detail detail = chooseDetail(placed.node, detailRect.width());
        if (measureMapText(detail.text, m_detailFont) <= detailRect.width()) {
            paintText(detailRect, detail.text, m_detailFont, detail.color, placed.alignment);
        }
    }

    /// The host is a screen instead of a disc, because it is not a node.
    void paintHost(const PlacedNode& host) {
        constexpr QSizeF kScreenSize{26, 18};
        constexpr double kCornerRadius = 3;
        constexpr double kStroke = 1.6;
        // The base is a line below the screen, and is wider than the screen.
        constexpr double kBaseGap = 4;
        constexpr double kBaseOverhang = 3;
        const QPen pen(m_colors.series1, kStroke, Qt::SolidLine, Qt::RoundCap);
        const QRectF screen =
            makeRectAround(host.body.center() - QPointF(0, kBaseGap / 2), kScreenSize);
        paintBox(screen, kCornerRadius, m_colors.infoTint, pen);
        m_painter.setPen(pen);
        m_painter.drawLine(screen.bottomLeft() + QPointF(-kBaseOverhang, kBaseGap),
                           screen.bottomRight() + QPointF(kBaseOverhang, kBaseGap));
        paintText(findLine(host.label, 0), m_scene.host.name, m_nameFont, m_colors.text);
        paintText(findLine(host.label, 1), m_scene.host.role, m_detailFont, m_colors.link);
    }

    /// Paints the legend at the left of `row`, and returns the rest of the row.
    QRectF paintLegend(QRectF row) {
        constexpr double kMarkWidth = 12;
        constexpr double kArrowWidth = 22;
        constexpr double kMarkGap = 6;
        // Paints the text after a mark, and removes both from `row`.
        const auto paintEntry = [&](double markWidth, const QString& text) {
            row.adjust(markWidth + kMarkGap, 0, 0, 0);
            paintText(row, text, m_detailFont, m_colors.text2, Qt::AlignLeft);
            row.adjust(measureMapText(text, m_detailFont) + kMapSideMargin, 0, 0, 0);
        };
        const double y = row.center().y();
        const QList<Status> shown = m_receipts.values();
        for (const Status status :
             {Status::Confirmed, Status::Sent, Status::Failed, Status::Unknown}) {
            if (shown.contains(status)) {
                paintReceiptGlyph(m_painter,
                                  {row.left(), y - kMarkWidth / 2, kMarkWidth, kMarkWidth}, status);
                paintEntry(kMarkWidth, translatePhrase(events::formatRecipientStatus(status)));
            }
        }
        if (!m_firstCopies.isEmpty()) {
            paintCopyArrow({row.left(), y, row.left() + kArrowWidth, y});
            paintEntry(kArrowWidth, MapText::tr("First copy"));
        }
        // The other packets have labels.
        if (m_scene.hasPackets) {
            for (const auto& [color, text] :
                 {std::pair(packetColor(capture::PacketKind::Probe), MapText::tr("Ping or ack")),
                  std::pair(packetColor(capture::PacketKind::PushPull), MapText::tr("Push/pull")),
                  std::pair(m_messageColor, MapText::tr("Message"))}) {
                if (measureMapText(text, m_detailFont) + kMapSideMargin > row.width()) {
                    break;
                }
                paintPacketDot(m_painter, {row.left() + kMapPacketRadius, y}, kMapPacketRadius,
                               color);
                paintEntry(2 * kMapPacketRadius, text);
            }
        }
        return row;
    }

    void paintFooter() {
        QRectF row = m_layout.footer;
        if (m_layout.form != MapLayout::Form::Summary) {
            row = paintLegend(row);
        }
        QStringList notes{m_scene.packetNote};
        if (m_map.omittedCount > 0) {
            notes.prepend(MapText::tr("Not shown: %1 dead or left")
                              .arg(TextFormat::number(m_map.omittedCount)));
        }
        for (const QString& note : notes) {
            const double width = measureMapText(note, m_detailFont);
            if (width <= row.width()) {
                paintText(row, note, m_detailFont, m_colors.text3, Qt::AlignRight);
                row.adjust(0, 0, -width - 2 * kMapSideMargin, 0);
            }
        }
    }

    void paintSquareReceipt(const QRectF& body, const MapNode& node) {
        // The share of the square that its state covers.
        constexpr double kHealthyShare = 0.45;
        constexpr double kUnhealthyShare = 0.75;
        const double share = node.isUnhealthy() ? kUnhealthyShare : kHealthyShare;
        const QRectF core = makeRectAround(body.center(), body.size() * share);
        paintReceiptShape(m_painter, growMapRect(body, -0.5), findSquareCornerRadius(body),
                          m_receipts[node.name]);
        paintBox(growMapRect(core, 0.5), core.width(), m_colors.surface);
        paintGlyph(m_painter, core, chooseGlyph(node), m_map.isStale);
    }

    void paintSquare(const PlacedNode& placed, const MapNode& node) {
        constexpr double kAliveOpacity = 0.5;
        const QRectF& body = placed.body;
        const double radius = findSquareCornerRadius(body);
        const QRectF mark = makeRectAround(body.center(), body.size().boundedTo(kBadge));
        const StateColors colors = findColors(node.state);
        if (m_receipts.contains(node.name) && m_layout.form == MapLayout::Form::Squares) {
            paintSquareReceipt(body, node);
        } else if (node.state != MemberState::Alive) {
            const bool hasFrame =
                placed.label.isEmpty() && (node.hasFinding() || body.width() > mark.width());
            const QPen frame(colors.fill, node.hasFinding() ? 2 : 1);
            paintBox(body, radius, colors.tint, hasFrame ? frame : QPen(Qt::NoPen));
            const double inset = mark.width() / 12;
            paintGlyph(m_painter, growMapRect(mark, -inset), severityGlyph(node.state),
                       m_map.isStale);
        } else if (node.hasFinding()) {
            paintBox(body, radius, severityColors(node.findingSeverity).tint);
            paintGlyph(m_painter, mark, severityGlyph(node.findingSeverity));
        } else {
            paintBox(body, radius,
                     withOpacity(m_map.isStale ? colors.outline : colors.fill, kAliveOpacity));
        }
        if (isSelected(placed.node)) {
            paintBox(growMapRect(body, 1), radius, Qt::NoBrush,
                     QPen(m_colors.focus, kSelectionStroke));
        }
    }

    void paintSquareLabel(const PlacedNode& placed, const MapNode& node) {
        if (placed.label.isEmpty()) {
            return;
        }
        if (placed.node == m_map.localNode) {
            paintLabel(placed, node);
        } else {
            paintName(placed.label, node, m_detailFont, Qt::AlignLeft);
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
        constexpr double kGlyphColumn = 16;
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
            const double width = kGlyphColumn + measureMapText(number, m_detailFont);
            if (width > rect.width()) {
                return;
            }
            paintGlyph(m_painter, {rect.topLeft(), QSizeF(kGlyphSide, rect.height())},
                       severityGlyph(state), m_map.isStale);
            paintText(rect.adjusted(kGlyphColumn - 1, 0, 0, 0), number, m_detailFont,
                      findColors(state).text, Qt::AlignLeft);
            rect.setLeft(rect.left() + width + kSpacing);
        }
    }

    void paintCard(const PlacedGroup& placed) {
        constexpr double kSpacing = 8;
        const MapGroup& group = placed.group;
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
    }

    void paintSummary(const PlacedGroup& placed, const GroupCounts& counts) {
        constexpr double kMinSegment = 5;
        constexpr double kSegmentGap = 1;
        constexpr double kCornerRadius = 2;
        const double perNode =
            (placed.bar.width() - kMinSegment * static_cast<double>(counts.size())) /
            static_cast<double>(placed.group.nodes.size());
        QRectF segment = placed.bar;
        for (const auto& [state, count] : counts) {
            const StateColors colors = findColors(state);
            segment.setWidth(kMinSegment + perNode * count);
            paintBox(segment.adjusted(0, 0, -kSegmentGap, 0), kCornerRadius, colors.fill);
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
    const QFont m_plainNameFont = mapPlainNameFont();
    const QFont m_detailFont = mapDetailFont();
    const QColor m_messageColor = packetColor(capture::PacketKind::User);
    /// The delivery of the selected message.
    QMap<NodeName, Status> m_receipts;
    QList<QLineF> m_firstCopies;
};

}  // namespace

MapMetrics makeMapMetrics(const QSizeF& size, const MapHost& host) {
    const double hostWidth = std::max(measureMapText(host.name, mapNameFont()),
                                      measureMapText(host.role, mapDetailFont()));
    return {size, host.name.isEmpty() ? 0 : hostWidth,
            [font = mapNameFont()](const QString& text) { return measureMapText(text, font); },
            [font = mapTagFont()](const QString& text) { return measureMapText(text, font); }};
}

void paintMap(QPainter& painter, const MapScene& scene) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    MapPainter(painter, scene).paint();
    painter.restore();
}

PacketSprite::PacketSprite(MapPacket packet, const QLineF& route, double progress)
    : m_packet(std::move(packet)) {
    constexpr double kFadeShare = 0.12;
    constexpr double kTrailLength = 30;
    constexpr double kMaxInset = 0.25;
    m_opacity = std::min({progress / kFadeShare, (1 - progress) / kFadeShare, 1.0});
    const QSizeF size =
        m_packet.isDot() ? QSizeF(0, 0) : measurePacketPill(m_packet.label, mapTagFont());
    const double reach = size.width() / 2;
    const double length = std::max(route.length(), 1.0);
    // A pill stays between the two nodes, unless the route is too short for a visible movement.
    const double inset = std::min(reach / length, kMaxInset);
    const double t = std::lerp(inset, 1 - inset, progress);
    m_pill = makeRectAround(route.pointAt(t), size);
    m_trail = {route.pointAt(std::max(t - (reach + kTrailLength) / length, 0.0)), m_pill.center()};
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
    return growMapRect(m_pill | QRectF(m_trail.p1(), m_trail.p2()).normalized(),
                       kMapPacketRadius + 1);
}

void PacketSprite::paint(QPainter& painter) const {
    constexpr double kRoutineOpacity = 0.6;
    constexpr double kTrailOpacity = 0.3;
    const QColor color = packetColor(m_packet.kind);
    const QPointF head = m_trail.p2();
    const QPointF side = QLineF::fromPolar(kMapPacketRadius, m_trail.angle() + 90).p2();
    painter.setOpacity(m_opacity * (m_packet.isDot() ? kRoutineOpacity : 1));
    painter.setPen(Qt::NoPen);
    painter.setBrush(withOpacity(color, kTrailOpacity));
    painter.drawConvexPolygon(QPolygonF{m_trail.p1(), head + side, head - side});
    if (m_pill.isEmpty()) {
        paintPacketDot(painter, head, kMapPacketRadius, color);
    } else {
        paintPacketPill(painter, m_pill, m_packet.label, {color, theme().surface, mapTagFont()});
    }
}

}  // namespace swimscope::gui
