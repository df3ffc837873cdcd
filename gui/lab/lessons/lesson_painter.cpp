#include "gui/lab/lessons/lesson_painter.h"

#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <cmath>
#include <numbers>

#include "gui/lab/lessons/lesson_labels.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

/// Places the nodes counterclockwise from the top left. The first half is then on the left, and the
/// margins leave room for the values beside the nodes.
QPolygonF placeLessonNodes(std::size_t count, bool isCrowded) {
    QPolygonF points;
    for (std::size_t i = 0; i < count; ++i) {
        const double angle =
            std::numbers::pi * static_cast<double>(2 * i + 1) / static_cast<double>(count);
        points << QPointF(-std::sin(angle), -std::cos(angle));
    }
    const QRectF from = points.boundingRect();
    const QRectF to = isCrowded ? QRectF(220, 24, 520, 352) : QRectF(255, 84, 450, 246);
    for (QPointF& point : points) {
        const QPointF offset = point - from.center();
        point = to.center() + QPointF(offset.x() * to.width() / std::max(from.width(), 1.0),
                                      offset.y() * to.height() / std::max(from.height(), 1.0));
    }
    return points;
}

/// Draws one step in the coordinates of kLessonCanvas.
class StepPainter {
public:
    StepPainter(QPainter& painter, const Theme& colors, const sim::LessonStep& step)
        : m_painter(painter),
          m_colors(colors),
          m_scene(step.scene),
          m_display(step.display),
          m_labels(step),
          m_positions(placeLessonNodes(m_scene.nodes.size(), m_labels.isCrowded())),
          m_radius(m_labels.isCrowded() ? 17 : 32) {}

    QList<PaintedLabel> paint(base::Instant now) {
        paintFaults();
        paintRelations();
        paintTraffic(now);
        for (sim::HostId host = 1; host <= m_scene.nodes.size(); ++host) {
            paintNode(host);
        }
        setFont(kTextSize, QFont::Normal);
        QRectF line(10, 4, 0, kLineHeight);
        for (const QString& text : m_labels.describeCluster()) {
            line.setWidth(measure(text));
            paintText(line, text, m_colors.text2);
            line.translate(0, kLineHeight);
        }
        if (m_scene.focus && now >= m_scene.focus->sent) {
            paintFocus(*m_scene.focus, now);
        }
        return m_painted;
    }

private:
    using Lines = QList<LessonLabels::Line>;
    using Item = sim::LessonDisplay::Item;
    static constexpr int kTextSize = 17;
    static constexpr double kLineHeight = 26;

    QPointF position(sim::HostId host) const { return m_positions.value(host - 1); }
    double measure(const QString& text) const {
        return QFontMetricsF(m_painter.font()).horizontalAdvance(text);
    }
    void setFont(int pixels, QFont::Weight weight) {
        QFont font = fontForRole(FontRole::Body);
        font.setPixelSize(pixels);
        font.setWeight(weight);
        font.setHintingPreference(QFont::PreferNoHinting);
        m_painter.setFont(font);
    }
    void paintText(const QRectF& rect, const QString& text, const QColor& color) {
        m_painter.setPen(color);
        m_painter.drawText(rect, Qt::AlignCenter | Qt::TextDontClip, text);
        m_painted << PaintedLabel{text, rect};
    }

    /// Returns the line between the edges of two nodes.
    QLineF findPath(sim::HostId from, sim::HostId to) const {
        const QLineF line(position(from), position(to));
        const double inset = (m_radius + 3) / std::max(line.length(), 1.0);
        return {line.pointAt(inset), line.pointAt(1 - inset)};
    }

    void paintArrow(const QLineF& line, const QColor& color, double width) {
        QPolygonF head{line.p2()};
        for (const double turn : {160, 200}) {
            head << line.p2() + QLineF::fromPolar(8 + 4 * width, line.angle() + turn).p2();
        }
        m_painter.setPen(QPen(color, width));
        m_painter.drawLine(line.p1(), (head[1] + head[2]) / 2);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        m_painter.drawPolygon(head);
    }

    void paintCross(const QPointF& center) {
        m_painter.setPen(QPen(m_colors.error, 4, Qt::SolidLine, Qt::RoundCap));
        for (const QPointF arm : {QPointF(9, 9), QPointF(9, -9)}) {
            m_painter.drawLine(center - arm, center + arm);
        }
    }

    /// Draws the cut links, and a line between the groups of a partition.
    void paintFaults() {
        for (const sim::LabLinks::Cut& cut : m_scene.links.cuts) {
            m_painter.setPen(QPen(m_colors.error, 2, Qt::DotLine));
            m_painter.drawLine(findPath(cut.from, cut.to));
            paintCross(findPath(cut.from, cut.to).center());
        }
        const std::vector<std::uint32_t>& groups = m_scene.links.groups;
        QPointF center;
        for (const QPointF& point : m_positions) {
            center += point / static_cast<double>(m_positions.size());
        }
        m_painter.setPen(QPen(m_colors.error, 3, Qt::DashLine));
        for (sim::HostId host = 1; host <= groups.size(); ++host) {
            const auto next = static_cast<sim::HostId>(host % groups.size() + 1);
            if (groups[host - 1] != groups[next - 1]) {
                m_painter.drawLine(center,
                                   QLineF(center, findPath(host, next).center()).pointAt(1.5));
            }
        }
    }

    void paintRelations() {
        for (sim::HostId from = 1; from <= m_scene.nodes.size(); ++from) {
            const sim::LessonNode& node = m_scene.nodes[from - 1];
            for (sim::HostId to = 1; to <= m_scene.nodes.size(); ++to) {
                if (m_display.has(Item::Suspicions) && node.failedProbes.contains(to)) {
                    paintArrow(findPath(from, to), m_colors.suspectOutline, 3);
                } else if ((m_display.has(Item::Heartbeats) && from != to) ||
                           (m_display.has(Item::Probes) && node.probed == to)) {
                    paintArrow(findPath(from, to), m_colors.accent, 1.5);
                }
            }
        }
    }

    static double measureProgress(const sim::LessonPacket& packet, base::Instant now) {
        return packet.arrival > packet.sent ? base::toSeconds(now - packet.sent) /
                                                  base::toSeconds(packet.arrival - packet.sent)
                                            : 0.5;
    }

    void paintTraffic(base::Instant now) {
        m_painter.setPen(Qt::NoPen);
        QColor dimmed = m_colors.text;
        dimmed.setAlphaF(0.25F);
        m_painter.setBrush(dimmed);
        for (const sim::LessonPacket& packet : m_scene.traffic) {
            if (now >= packet.sent && now < packet.arrival) {
                m_painter.drawEllipse(
                    findPath(packet.from, packet.to).pointAt(measureProgress(packet, now)), 4, 4);
            }
        }
    }

    /// Returns the background and the text color.
    std::pair<QColor, QColor> findColors(std::optional<swim::State> state) const {
        if (state == swim::State::Alive) {
            return {m_colors.aliveTint, m_colors.aliveText};
        }
        if (state == swim::State::Suspect) {
            return {m_colors.suspectTint, m_colors.suspectText};
        }
        if (state == swim::State::Dead) {
            return {m_colors.deadTint, m_colors.deadText};
        }
        return {m_colors.sunken, m_colors.text};
    }

    QRectF measureBox(const Lines& lines) {
        setFont(kTextSize, QFont::Medium);
        double width = 0;
        for (const LessonLabels::Line& line : lines) {
            width = std::max(width, measure(line.text));
        }
        return {0, 0, width + 20, kLineHeight * static_cast<double>(lines.size())};
    }

    /// A valid `header` is the color of the frame and of the first line.
    void paintBox(const QRectF& box, const Lines& lines, const QColor& header = {}) {
        QPainterPath outline;
        outline.addRoundedRect(box, 6, 6);
        m_painter.save();
        m_painter.setClipPath(outline);
        QRectF row(box.topLeft(), QSizeF(box.width(), kLineHeight));
        for (const LessonLabels::Line& line : lines) {
            const bool isHeader = header.isValid() && row.top() == box.top();
            const auto [background, color] =
                isHeader ? std::pair(header, m_colors.onAccent) : findColors(line.state);
            m_painter.fillRect(row.adjusted(0, 0, 0, 1), background);
            paintText(row.adjusted(0, 1, 0, -1), line.text, color);
            row.translate(0, kLineHeight);
        }
        m_painter.restore();
        m_painter.strokePath(outline, QPen(header.isValid() ? header : m_colors.borderStrong, 1.5));
    }

    void paintNode(sim::HostId host) {
        const sim::LessonNode& node = m_scene.nodes[host - 1];
        if (node.status == sim::HostStatus::NotStarted) {
            return;
        }
        const QPointF center = position(host);
        const bool isRunning = !node.entries.empty() && node.status != sim::HostStatus::Paused;
        const bool isInformed = m_labels.isInformed(node);
        m_painter.setPen(QPen(isRunning ? m_colors.text2 : m_colors.text3, 2,
                              isRunning ? Qt::SolidLine : Qt::DashLine));
        m_painter.setBrush(isInformed ? m_colors.aliveText : m_colors.raised);
        m_painter.drawEllipse(center, m_radius, m_radius);
        setFont(m_labels.isCrowded() ? 13 : 20, QFont::DemiBold);
        QRectF rect(0, 0, 1.6 * m_radius, m_radius);
        rect.moveCenter(center);
        paintText(rect, QString::fromStdString(node.name),
                  isInformed ? m_colors.surface : m_painter.pen().color());
        setFont(kTextSize, QFont::Medium);
        if (const QString status = LessonLabels::describeStatus(node); !status.isEmpty()) {
            rect.setSize({measure(status), 20});
            // The side that faces away from the cluster is free of arrows.
            rect.moveCenter(center +
                            QPointF(0, std::copysign(m_radius + 14,
                                                     center.y() - kLessonCanvas.height() / 3.0)));
            paintText(rect, status, m_colors.error);
        }
        if (const Lines lines = m_labels.describeNode(node); !lines.isEmpty()) {
            QRectF box = measureBox(lines);
            const double side = center.x() + 1 - kLessonCanvas.width() / 2.0;
            box.moveCenter(center +
                           QPointF(std::copysign(m_radius + 18 + box.width() / 2, side), 0));
            // Arrows leave the node at the bottom toward both sides.
            if (std::abs(side) < 2) {
                box.moveTop(std::min(center.y() - kLineHeight / 2,
                                     kLessonCanvas.height() - 2 - box.height()));
            }
            box.moveLeft(
                std::max(1.0, std::min(box.left(), kLessonCanvas.width() - 1 - box.width())));
            paintBox(box, lines);
        }
    }

    void paintFocus(const sim::LessonPacket& packet, base::Instant now) {
        QLineF path = findPath(packet.from, packet.to);
        const Lines lines = m_labels.describePacket(packet);
        const QColor color = packet.isLost ? m_colors.error : m_colors.accent;
        const double progress = std::min(measureProgress(packet, now), packet.isLost ? 0.5 : 1.0);
        QRectF box = measureBox(lines);
        box.moveCenter(path.pointAt(progress));
        if (packet.isLost) {
            path.setP2(box.center());
            box.moveBottom(path.y2() - 16);
            paintCross(path.p2());
            path.setLength(std::max(path.length() - 12, 1.0));
        }
        paintArrow(path, color, 3);
        paintBox(box, lines, color);
    }

    QPainter& m_painter;
    const Theme& m_colors;
    const sim::LessonScene& m_scene;
    const sim::LessonDisplay& m_display;
    const LessonLabels m_labels;
    const QPolygonF m_positions;
    const double m_radius;
    QList<PaintedLabel> m_painted;
};

}  // namespace

QList<PaintedLabel> paintLessonStep(QPainter& painter, const QRectF& area, const Theme& colors,
                                    const sim::LessonStep& step, base::Instant now) {
    const double scale =
        std::min(area.width() / kLessonCanvas.width(), area.height() / kLessonCanvas.height());
    painter.fillRect(area, colors.surface);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(area.center());
    painter.scale(scale, scale);
    painter.translate(-QRectF({}, kLessonCanvas).center());
    QList<PaintedLabel> labels = StepPainter(painter, colors, step).paint(now);
    painter.restore();
    return labels;
}

}  // namespace swimscope::gui
