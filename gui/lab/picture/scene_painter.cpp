#include "gui/lab/picture/scene_painter.h"

#include <QPainter>
#include <algorithm>
#include <cmath>

#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/picture/scene_style.h"
#include "gui/widgets/network_paint.h"
#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/receipt_glyph.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

class ScenePainter {
    Q_DECLARE_TR_FUNCTIONS(ScenePainter)

public:
    ScenePainter(QPainter& painter, const SceneLayout& layout, const lab::Scene& scene,
                 const lab::Display& display, const ScenePaintOptions& options)
        : m_painter(painter),
          m_layout(layout),
          m_scene(scene),
          m_display(display),
          m_options(options),
          m_labels(scene, display) {}

    PaintedScene paint() {
        paintCuts();
        paintPartition();
        paintRelations();
        paintSources();
        for (const lab::Packet& packet : m_scene.packets) {
            paintFlight(packet);
        }
        paintClusterText();
        paintSettings();
        paintPeriod();
        for (lab::HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            paintNode(host);
            paintNodeGlyph(host);
        }
        for (lab::HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            if (host != m_display.inspected) {
                paintStatus(host);
            }
        }
        if (!m_labels.nameOf(m_display.inspected).isEmpty()) {
            paintStatus(m_display.inspected);
        }
        paintEndpointNames();
        paintLinks();
        for (const std::uint64_t id : m_scene.focus) {
            paintPacketLabel(*m_scene.findPacket(id));
        }
        return m_painted;
    }

private:
    using Lines = SceneLabels::Lines;
    using Item = lab::Display::Item;
    static constexpr int kTextSize = 17;
    static constexpr double kLineHeight = 26;
    static constexpr double kCardRadius = 6;
    static constexpr double kCardPadding = 20;
    /// The width of the column for the marks, as a share of the line height.
    static constexpr double kMarkColumn = 0.8;

    double measure(const QString& text) const {
        return QFontMetricsF(m_font).horizontalAdvance(text);
    }

    void setFont(int pixels, QFont::Weight weight) {
        m_font.setPixelSize(pixels);
        m_font.setWeight(weight);
        m_font.setHintingPreference(QFont::PreferNoHinting);
    }

    void paintText(const QRectF& rect, const QString& text, const QColor& color,
                   std::uint64_t packet = 0) {
        m_painted.labels << PaintedLabel{text,  rect, color, m_font.pixelSize(), m_font.weight(),
                                         packet};
        if (m_options.drawsText) {
            m_painter.setFont(m_font);
            m_painter.setPen(color);
            m_painter.drawText(rect, Qt::AlignCenter | Qt::TextDontClip, text);
        }
    }

    bool isFree(const QRectF& rect) const {
        return std::ranges::none_of(m_painted.labels, [&rect](const PaintedLabel& label) {
            return label.rect.intersects(rect);
        });
    }

    bool coversNode(const QRectF& rect) const {
        for (lab::HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            const QPointF node = m_layout.position(host);
            const QPointF nearest(std::clamp(node.x(), rect.left(), rect.right()),
                                  std::clamp(node.y(), rect.top(), rect.bottom()));
            if (QLineF(node, nearest).length() < m_layout.radius()) {
                return true;
            }
        }
        return false;
    }

    void paintCuts() {
        const auto& cuts = m_scene.network.cuts();
        QList<QLineF> paths;
        for (const auto& [from, to] : cuts) {
            if (from < to || !cuts.contains({to, from})) {
                paths << m_layout.findPath(from, to);
            }
        }
        for (const QLineF& path : paths) {
            const auto hasSameCenter = [&path](const QLineF& other) {
                return QLineF(other.center(), path.center()).length() < 20;
            };
            // Two diagonals would share one cross.
            const bool isShared = std::ranges::count_if(paths, hasSameCenter) > 1;
            paintBrokenLink(
                m_painter, path,
                {.color = m_colors.error, .crossSize = 9, .crossPosition = isShared ? 0.3 : 0.5});
        }
    }

    /// Draws a line from the center outward between neighbors that are in different groups.
    void paintPartition() {
        std::vector<std::uint32_t> groups = m_scene.network.groups();
        groups.resize(m_scene.nodes.size());
        m_painter.setPen(QPen(m_colors.error, 3, Qt::DashLine));
        for (lab::HostId host = 1; host <= groups.size(); ++host) {
            const auto next = static_cast<lab::HostId>(host % groups.size() + 1);
            if (groups[host - 1] == groups[next - 1]) {
                continue;
            }
            const QLineF path = m_layout.findPath(host, next);
            QLineF border(m_layout.center(), path.center());
            if (groups.size() == 2) {
                border.setP2(border.p1() + path.normalVector().p2() - path.p1());
                border.setLength(60);
            }
            border.setLength(border.length() + m_layout.radius() + 16);
            m_painter.drawLine(border);
        }
    }

    void paintLinks() {
        setFont(kTextSize, QFont::Medium);
        for (const auto& [hosts, link] : m_scene.network.pairLinks()) {
            const QString text = m_labels.describeLink(link).join(QLatin1String(", "));
            if (hosts.first > hosts.second || text.isEmpty()) {
                continue;
            }
            // The label is beside the line, because packets travel along it.
            const QLineF path = m_layout.findPath(hosts.first, hosts.second);
            QRectF rect(0, 0, measure(text), kLineHeight);
            rect.moveCenter(QLineF(m_layout.center(), path.center()).pointAt(1.1));
            rect.translate(
                0, std::copysign(2 * kLineHeight, path.center().y() - m_layout.center().y()));
            paintText(rect, text, m_colors.error);
        }
    }

    void paintRelations() {
        const QColor probeColor = packetColor(capture::PacketKind::Probe);
        for (const auto& [hosts, link] : m_scene.network.pairLinks()) {
            if (hosts.first < hosts.second && !m_labels.describeLink(link).isEmpty()) {
                m_painter.setPen(QPen(m_colors.error, 2, Qt::DotLine));
                m_painter.drawLine(m_layout.findPath(hosts.first, hosts.second));
            }
        }
        for (lab::HostId from = 1; from <= m_scene.nodes.size(); ++from) {
            const lab::Node& node = m_scene.node(from);
            for (lab::HostId to = 1; m_display.has(Item::Heartbeats) && to <= m_scene.nodes.size();
                 ++to) {
                if (from != to) {
                    paintArrow(m_painter, m_layout.findPath(from, to), probeColor, 1.5);
                }
            }
            if (m_display.has(Item::Probes) && node.probe) {
                paintArrow(m_painter, m_layout.findPath(from, node.probe->target), probeColor, 1.5);
            }
            if (m_display.has(Item::Suspicions)) {
                for (const lab::HostId to : node.failedProbes) {
                    paintArrow(m_painter, m_layout.findPath(from, to), m_colors.suspectOutline, 3);
                }
            }
        }
    }

    /// Draws which node has delivered the subject's update to which. The deliveries of the last
    /// protocol period stand out.
    void paintSources() {
        if (!m_display.has(Item::Sources) || m_display.subjects.empty()) {
            return;
        }
        const std::optional<lab::Spread>& spread = m_scene.node(*m_display.subjects.begin()).spread;
        if (!spread) {
            return;
        }
        for (const auto& [host, receipt] : spread->receipts) {
            const bool isRecent = receipt.at > m_scene.at - m_scene.period;
            if (receipt.from != lab::kNoHost) {
                paintArrow(m_painter, m_layout.findPath(receipt.from, host),
                           isRecent ? m_colors.aliveText : m_colors.borderStrong, isRecent ? 2 : 1);
            }
        }
    }

    bool isInFlight(const lab::Packet& packet) const {
        return m_options.now >= packet.sent && m_options.now <= packet.arrival;
    }
    bool isLost(const lab::Packet& packet) const {
        return packet.lostAt && m_options.now >= *packet.lostAt;
    }

    /// Returns a number from 0 at the sender to 1 at the receiver.
    double measureProgress(const lab::Packet& packet) const {
        if (packet.arrival == packet.sent) {
            return 0.5;
        }
        const base::Instant now = std::min(m_options.now, packet.lostAt.value_or(packet.arrival));
        return base::toSeconds(now - packet.sent) / base::toSeconds(packet.arrival - packet.sent);
    }

    QColor findPacketColor(const lab::Packet& packet) const {
        return packetColor(m_labels.classifyPacket(packet));
    }

    QPainter& findPainter(const lab::Packet* packet) const {
        return packet && m_options.findPacketPainter ? m_options.findPacketPainter(packet->id)
                                                     : m_painter;
    }

    /// Draws a dot, and an arrow if the packet is in the focus.
    void paintFlight(const lab::Packet& packet) {
        if (!isInFlight(packet) || packet.from == packet.to) {
            return;
        }
        QLineF path = m_layout.findPath(packet.from, packet.to);
        const QPointF position = path.pointAt(measureProgress(packet));
        m_painted.packets[packet.id] = {QRectF(position - QPointF(10, 10), QSizeF(20, 20)),
                                        {path.p1(), position}};
        const bool isInFocus = std::ranges::count(m_scene.focus, packet.id) > 0;
        if (isInFocus) {
            if (isLost(packet)) {
                path.setLength(std::max(QLineF(path.p1(), position).length() - 12, 1.0));
            }
            paintArrow(m_painter, path, findPacketColor(packet), 3);
        }
        if (isLost(packet)) {
            paintCross(m_painter, position, isInFocus ? 9 : 4, m_colors.error);
            return;
        }
        constexpr double kBackgroundOpacity = 0.5;
        paintPacketDot(findPainter(&packet), position, isInFocus ? 7 : 4,
                       withOpacity(findPacketColor(packet), isInFocus ? 1 : kBackgroundOpacity));
    }

    void paintPacketLabel(const lab::Packet& packet) {
        if (!m_painted.packets.contains(packet.id)) {
            return;
        }
        lab::Packet visible = packet;
        if (!isLost(packet)) {
            visible.lostAt.reset();
        }
        const bool isMain = packet.id == m_scene.focus.front();
        const Lines lines = m_labels.describePacket(visible);
        const QLineF path = m_layout.findPath(packet.from, packet.to);
        // The label covers a shorter distance than the packet, so that it stays clear of the nodes.
        const double progress = 0.5 + (measureProgress(packet) - 0.5) / 2;
        QRectF box({}, measureBox(lines, kTextSize));
        QList<QPointF> centers;
        if (isLost(packet)) {
            const QPointF cross = m_painted.packets[packet.id].traveled.p2();
            // The label is beyond the cross, where it does not cover the arrow.
            const QPointF offset(0, std::copysign(16 + box.height() / 2, -path.dy()));
            centers << cross - offset << cross + offset;
        } else {
            centers << path.pointAt(progress) << path.pointAt(progress + 0.2)
                    << path.pointAt(progress - 0.2);
        }
        // On a short path, the label moves toward the center to leave the arrowhead visible.
        const QPointF middle = path.pointAt(progress);
        const QPointF inward = m_layout.center() - middle;
        if (!inward.isNull()) {
            // A distant label can be mistaken for that of another arrow, so only the main packet
            // gets one.
            const QList<double> gaps = isMain ? QList<double>{16, 48, 80} : QList<double>{16};
            for (const double gap : gaps) {
                centers << middle + inward * (box.width() / 2 + gap) / QLineF({}, inward).length();
            }
        }
        const auto fits = [&](const QPointF& center) {
            box.moveCenter(center);
            const bool coversPathEnd = box.adjusted(-10, -10, 10, 10).contains(path.p2());
            const bool coversNothing = isFree(box) && !coversNode(box) && !coversPathEnd;
            return coversNothing && m_layout.clusterArea().contains(box);
        };
        if (std::ranges::none_of(centers, fits)) {
            if (!isMain) {
                return;
            }
            // The main packet must have a label, so it may cover other text, but no node.
            const auto leavesNodes = [&](const QPointF& center) {
                box.moveCenter(center);
                return !coversNode(box);
            };
            if (std::ranges::none_of(centers, leavesNodes)) {
                box.moveCenter(m_layout.center());
            }
        }
        paintPacketBox(box, lines, packet);
    }

    /// Draws a pill, or a card if the label has several lines.
    void paintPacketBox(const QRectF& box, const Lines& lines, const lab::Packet& packet) {
        m_painted.packets[packet.id].rect = box;
        double radius = kCardRadius;
        if (lines.size() == 1) {
            radius = box.height() / 2;
            paintPacketPill(findPainter(&packet), box, {},
                            {findPacketColor(packet), m_colors.surface, m_font, isLost(packet)});
            paintText(box, lines.front().text, findHeaderColors(packet).text, packet.id);
        } else {
            paintBox(box, lines, &packet);
        }
        if (packet.id == m_options.selection.packet) {
            constexpr double kGap = 4;
            m_painter.setPen(QPen(m_colors.focus, 3));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawRoundedRect(box + (QMarginsF() + kGap), radius + kGap, radius + kGap);
        }
    }

    /// A lost packet is hollow, because red is the color of a dead message.
    CardLineColors findHeaderColors(const lab::Packet& packet) const {
        if (isLost(packet)) {
            return {m_colors.surface, findPacketColor(packet)};
        }
        return {findPacketColor(packet), m_colors.surface};
    }

    static double measureMark(const SceneLabels::Line& line, double height) {
        return line.mark == SceneLabels::Mark::None ? 0 : kMarkColumn * height;
    }

    /// Draws the mark of a line at the left of `row`.
    static void paintMark(QPainter& painter, const QRectF& row, const SceneLabels::Line& line) {
        constexpr double kMarkSize = 0.62;
        QRectF rect({}, kMarkSize * QSizeF(row.height(), row.height()));
        rect.moveCenter({row.left() + rect.width(), row.center().y()});
        paintLineMark(painter, rect, line);
    }

    /// Also sets the font for paintBox().
    QSizeF measureBox(const Lines& lines, int pixels) {
        setFont(pixels, QFont::Medium);
        const double height = kLineHeight * pixels / kTextSize;
        double width = 0;
        for (const SceneLabels::Line& line : lines) {
            width = std::max(width, measureMark(line, height) + measure(line.text));
        }
        return {width + kCardPadding, height * static_cast<double>(lines.size())};
    }

    /// Draws the card of a node, or of a packet, whose first line is a header. Does not clip,
    /// because Qt 6.4 cannot write a clip path to SVG.
    void paintBox(const QRectF& box, const Lines& lines, const lab::Packet* packet = nullptr) {
        QPainter& painter = findPainter(packet);
        const double height = box.height() / static_cast<double>(lines.size());
        QRectF row(box.topLeft(), QSizeF(box.width(), height));
        for (qsizetype i = 0; i < lines.size(); ++i, row.translate(0, height)) {
            const CardLineColors colors =
                packet && i == 0 ? findHeaderColors(*packet) : findCardLineColors(lines[i]);
            painter.setPen(Qt::NoPen);
            painter.setBrush(colors.background);
            painter.drawRoundedRect(QRectF(row.topLeft(), box.bottomRight()), kCardRadius,
                                    kCardRadius);
            if (i > 0) {
                painter.drawRect(QRectF(row.topLeft(), QSizeF(row.width(), kCardRadius)));
            }
            paintMark(painter, row, lines[i]);
            // The text leaves the center only as far as its mark requires.
            const double slack = row.width() - kCardPadding - measure(lines[i].text);
            const double indent = std::max(2 * measureMark(lines[i], height) - slack, 0.0);
            paintText(row.adjusted(indent, 1, 0, -1), lines[i].text, colors.text,
                      packet ? packet->id : 0);
        }
        painter.setPen(QPen(packet ? findPacketColor(*packet) : m_colors.borderStrong, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(box, kCardRadius, kCardRadius);
    }

    /// Draws the receipt of a broadcast, or the entry of a node that has no card.
    void paintNodeGlyph(lab::HostId host) {
        QRectF rect = m_layout.placeGlyph(host);
        if (const lab::Spread* broadcast = m_labels.findBroadcast()) {
            if (broadcast->receipts.contains(host)) {
                paintReceiptGlyph(m_painter, rect, events::RecipientStatus::Confirmed);
            }
            return;
        }
        const lab::Entry* entry = m_labels.findEntry(m_scene.node(host));
        if (!entry || !m_labels.isCrowded()) {
            return;
        }
        const std::optional<double> remaining = m_labels.measureTimer(*entry);
        if (remaining && m_scene.nodes.size() <= SceneLayout::kMaxNodesWithNames) {
            paintTimerRing(m_painter, rect.center(), rect.width() / 2 + 1, *remaining,
                           m_colors.suspectFill);
            rect.adjust(4, 3, -4, -5);
        }
        paintGlyph(m_painter, rect, severityGlyph(entry->state));
    }

    void paintNode(lab::HostId host) {
        const lab::Node& node = m_scene.node(host);
        if (node.process == lab::ProcessState::NotStarted) {
            return;
        }
        const QPointF center = m_layout.position(host);
        const double radius = m_layout.radius();
        if (m_options.selection == SceneSelection{host}) {
            paintNodeSelection(m_painter, center, radius, m_colors.focus);
        }
        const bool isCrowded = m_labels.isCrowded();
        paintNodeBody(m_painter, center, radius, findProcessStyle(node.process));
        if (m_scene.nodes.size() <= SceneLayout::kMaxNodesWithNames) {
            const QString name = QString::fromStdString(node.name);
            QRectF rect(0, 0, 1.6 * radius, radius);
            rect.moveCenter(center);
            const int pixels = std::min(qRound(0.75 * radius), 20);
            setFont(pixels, QFont::DemiBold);
            setFont(
                std::clamp(static_cast<int>(pixels * 1.85 * radius / std::max(measure(name), 1.0)),
                           7, pixels),
                QFont::DemiBold);
            paintText(rect, name, m_colors.text);
        }
        if (const Lines lines = isCrowded ? Lines() : m_labels.describeNode(host);
            !lines.isEmpty()) {
            const double room =
                m_layout.maxValuesHeight() / (kLineHeight * static_cast<double>(lines.size()));
            const QSizeF size =
                measureBox(lines, std::clamp(static_cast<int>(kTextSize * room), 6, kTextSize));
            paintBox(m_layout.placeValues(host, size), lines);
        }
    }

    void paintStatus(lab::HostId host) {
        QString text = m_labels.describeStatus(host);
        const bool isNamed = m_scene.nodes.size() <= SceneLayout::kMaxNodesWithNames;
        QColor color = text.isEmpty() ? m_colors.text : m_colors.error;
        if (const NodeStyle body = findProcessStyle(m_scene.node(host).process); body.isDashed) {
            color = body.outline;
        }
        const bool isInspected = host == m_options.selection.node || host == m_display.prober ||
                                 host == m_display.inspected;
        if (!isNamed && (!text.isEmpty() || isInspected)) {
            text = (m_labels.nameOf(host) + QLatin1Char(' ') + text).trimmed();
        }
        if (!text.isEmpty()) {
            paintBesideNode(host, text, color);
        }
    }

    /// Names the ends of the arrows if the nodes are too small to contain their names.
    void paintEndpointNames() {
        if (m_scene.nodes.size() <= SceneLayout::kMaxNodesWithNames) {
            return;
        }
        for (const std::uint64_t id : m_scene.focus) {
            const lab::Packet& packet = *m_scene.findPacket(id);
            for (const lab::HostId host : {packet.from, packet.to}) {
                if (host != m_display.inspected) {
                    paintBesideNode(host, m_labels.nameOf(host), m_colors.text);
                }
            }
        }
    }

    /// In a crowded picture, draws nothing if the place already has a label.
    void paintBesideNode(lab::HostId host, const QString& text, const QColor& color) {
        setFont(m_labels.isCrowded() ? 14 : kTextSize, QFont::Medium);
        QRectF rect = m_layout.placeStatus(host, {measure(text), 20});
        if (m_labels.isCrowded()) {
            // The neighbors are close, so only the inside of the ring has room.
            const QPointF node = m_layout.position(host);
            const QPointF inward = QLineF(node, m_layout.center()).unitVector().p2() - node;
            const double gap = m_layout.radius() + 8;
            rect.moveCenter(node + QPointF(inward.x() * (gap + rect.width() / 2),
                                           inward.y() * (gap + rect.height() / 2)));
            // The caption refers to the inspected node, so its name moves past a neighbor's label.
            constexpr int kMaxShifts = 4;
            for (int i = 0; i < kMaxShifts && host == m_display.inspected && !isFree(rect); ++i) {
                rect.translate(inward * rect.height());
            }
        }
        if (!m_labels.isCrowded() || isFree(rect)) {
            // Keeps the text legible where an arrow crosses it.
            m_painter.fillRect(rect, withOpacity(m_colors.surface, 0.8));
            paintText(rect, text, color);
        }
    }

    void paintClusterText() {
        setFont(kTextSize, QFont::Normal);
        double top = 4;
        for (const SceneLabels::Line& line : m_labels.describeCluster()) {
            QRectF rect(10, top, measure(line.text), kLineHeight - 2);
            if (line.mark != SceneLabels::Mark::None) {
                paintMark(m_painter, rect.translated(-7, 0), line);
                rect.translate(24, 0);
            }
            paintText(rect, line.text, m_colors.text2);
            top += rect.height();
        }
    }

    void paintSettings() {
        constexpr double kRowHeight = 19;
        setFont(14, QFont::Normal);
        const QStringList lines = m_labels.describeSettings();
        double top = m_layout.size().height() - kRowHeight * static_cast<double>(lines.size()) - 2;
        for (const QString& line : lines) {
            paintText({10, top, measure(line), kRowHeight}, line, m_colors.text2);
            top += kRowHeight;
        }
    }

    /// Draws a bar from the ping to the end of the protocol period, filled up to the current time.
    void paintPeriod() {
        const QString text = m_labels.describeProbe(m_options.now);
        if (text.isEmpty()) {
            return;
        }
        const lab::Probe& probe = *m_scene.node(m_display.prober).probe;
        // A shorter bar leaves room for the settings beside it.
        const double width = m_layout.canvas() == Canvas::Compact ? 360 : 440;
        const QRectF bar((m_layout.size().width() - width) / 2,
                         m_layout.clusterArea().bottom() + 28, width, 10);
        const auto findX = [&](base::Instant time) {
            const double share =
                base::toSeconds(time - probe.start) / base::toSeconds(probe.end - probe.start);
            return bar.left() + bar.width() * std::clamp(share, 0.0, 1.0);
        };
        const bool isAcked = probe.ackedAt && m_options.now >= *probe.ackedAt;
        QColor color = m_options.now < probe.timeout ? m_colors.accent : m_colors.error;
        if (isAcked) {
            color = m_colors.aliveText;
        }
        setFont(kTextSize, QFont::Medium);
        paintText({bar.left(), bar.top() - 28, bar.width(), 24}, text, color);
        m_painter.fillRect(bar, m_colors.border);
        m_painter.fillRect(QRectF(bar.topLeft(), QPointF(findX(m_options.now), bar.bottom())),
                           color);

        setFont(14, QFont::Normal);
        const auto paintTick = [&](base::Instant time, const QString& label, double anchor) {
            const double x = findX(time);
            m_painter.setPen(QPen(m_colors.text2, 2));
            m_painter.drawLine(QLineF(x, bar.top() - 2, x, bar.bottom() + 4));
            const QRectF rect(x - anchor * measure(label), bar.bottom() + 5, measure(label), 18);
            if (isFree(rect)) {
                paintText(rect, label, m_colors.text2);
            }
        };
        paintTick(probe.end,
                  tr("period: %1").arg(SceneLabels::formatSeconds(probe.end - probe.start)), 0.7);
        paintTick(probe.timeout,
                  tr("timeout: %1").arg(SceneLabels::formatSeconds(probe.timeout - probe.start)),
                  0.5);
        paintTick(probe.start, tr("ping"), 0.5);
    }

    QPainter& m_painter;
    const Theme& m_colors = theme();
    const SceneLayout& m_layout;
    const lab::Scene& m_scene;
    const lab::Display& m_display;
    const ScenePaintOptions& m_options;
    const SceneLabels m_labels;
    QFont m_font = fontForRole(FontRole::Body);
    PaintedScene m_painted;
};

}  // namespace

PaintedScene paintScene(QPainter& painter, const SceneLayout& layout, const lab::Scene& scene,
                        const lab::Display& display, const ScenePaintOptions& options) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    PaintedScene painted = ScenePainter(painter, layout, scene, display, options).paint();
    painter.restore();
    return painted;
}

}  // namespace swimscope::gui
