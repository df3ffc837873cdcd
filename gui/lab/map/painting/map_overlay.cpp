#include "gui/lab/map/painting/map_overlay.h"

#include <QLocale>
#include <QPainter>
#include <algorithm>

#include "gui/lab/map/map_text.h"
#include "gui/lab/map/painting/key_badges.h"
#include "gui/lab/panels/fault_formatter.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxCountdowns = 200;
constexpr double kArcMargin = 11.5;
constexpr double kCornerMargin = 16;

bool hasProbeTimer(const sim::LabNode& node) {
    return node.nextProbe && node.periodStart && *node.nextProbe > *node.periodStart &&
           (node.truth == sim::HostStatus::Running || node.truth == sim::HostStatus::Slow ||
            node.truth == sim::HostStatus::Isolated);
}

double remainingFraction(base::Instant from, base::Instant to, base::Instant now) {
    const double total = base::toMilliseconds(to - from);
    return total <= 0 ? 0 : std::clamp(base::toMilliseconds(to - now) / total, 0.0, 1.0);
}

/// Returns the time from which timers are drawn. If the reduced-motion setting is on, the time is
/// rounded down to whole seconds so that timers do not move continuously.
base::Instant timerDisplayTime(const MapScene& scene) {
    const base::Instant now = scene.model.frame().now;
    return isMotionReduced() ? std::chrono::floor<std::chrono::seconds>(now) : now;
}

void paintCountdown(QPainter& painter, const QPointF& center, double radius, double fraction) {
    const double ringRadius = radius + (radius > 6 ? 8 : 4);
    const double width = radius > 6 ? 4 : 2.4;
    const QRectF box(center - QPointF(ringRadius, ringRadius),
                     QSizeF(2 * ringRadius, 2 * ringRadius));
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().border, width));
    painter.drawEllipse(box);
    painter.setPen(QPen(theme().suspectFill, width, Qt::SolidLine, Qt::FlatCap));
    painter.drawArc(box, 16 * 90, static_cast<int>(16 * 360 * fraction));
}

void paintHighlightRing(QPainter& painter, const QPointF& center, double ringRadius,
                        const QPen& pen) {
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().surface, pen.widthF() + 2));
    painter.drawEllipse(center, ringRadius, ringRadius);
    painter.setPen(pen);
    painter.drawEllipse(center, ringRadius, ringRadius);
}

void paintCounterCaptions(QPainter& painter, const MapScene& scene) {
    double top = kCornerMargin;
    for (const MapText::CounterCaption& line : MapText::counterCaptions(scene)) {
        const QFontMetricsF plain(fontForRole(FontRole::Small));
        const double height = plain.height();
        painter.setPen(Qt::NoPen);
        painter.setBrush(line.state ? stateColors(toMemberState(*line.state)).fill
                                    : theme().accent);
        painter.drawEllipse(QPointF(kCornerMargin + 4, top + height / 2), 4, 4);
        painter.setFont(fontForRole(FontRole::Small));
        painter.setPen(theme().text2);
        const double left = kCornerMargin + 16;
        painter.drawText(QPointF(left, top + plain.ascent()), line.label);
        painter.setFont(fontForRole(FontRole::SmallStrong));
        painter.setPen(theme().text);
        painter.drawText(
            QPointF(left + plain.horizontalAdvance(line.label) + 6, top + plain.ascent()),
            line.count);
        top += height + 4;
    }
    top = paintKeyLegend(painter, scene, {kCornerMargin, top});
    painter.setFont(fontForRole(FontRole::Small));
    const QFontMetricsF plain(painter.font());
    const QString cut = QStringLiteral("\u2715");
    for (const QString& line : FaultFormatter::formatActiveFaults(scene.model)) {
        const double base = top + plain.ascent();
        painter.setPen(theme().error);
        painter.drawText(QPointF(kCornerMargin, base), cut);
        painter.setPen(theme().text2);
        painter.drawText(QPointF(kCornerMargin + 16, base), line);
        top += plain.height() + 4;
    }
}

}  // namespace

void paintTimers(QPainter& painter, const MapScene& scene, MapSprites& sprites) {
    const base::Instant now = timerDisplayTime(scene);
    const double radius = scene.radius();
    const bool arcs = scene.isRing() && scene.pitch() >= 2 * radius + kArcMargin;
    const bool countdowns = radius >= 4;
    int left = kMaxCountdowns;
    painter.setRenderHint(QPainter::Antialiasing);
    for (int node = 0; node < scene.count() && (arcs || countdowns); ++node) {
        const sim::LabNode& labNode = scene.node(node);
        const sim::LabSuspicion* suspicion = countdowns ? visibleSuspicion(scene, node) : nullptr;
        if (suspicion != nullptr && left-- > 0) {
            paintCountdown(painter, scene.position(node), radius,
                           remainingFraction(suspicion->since, suspicion->deadline, now));
        } else if (arcs && hasProbeTimer(labNode)) {
            sprites.drawArc(painter, scene.position(node),
                            remainingFraction(*labNode.periodStart, *labNode.nextProbe, now));
        }
    }
}

void paintGossipRecipients(QPainter& painter, const MapScene& scene) {
    const sim::LabDissemination* gossip = scene.trackedGossip();
    if (gossip == nullptr || gossip->informedHosts == nullptr) {
        return;
    }
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(theme().accent, scene.radius() > 6 ? 3 : 2));
    const double ringRadius = scene.radius() + 4;
    for (const sim::HostId host : *gossip->informedHosts) {
        if (const int node = scene.indexOf(host); node >= 0) {
            painter.drawEllipse(scene.position(node), ringRadius, ringRadius);
        }
    }
}

void paintSelection(QPainter& painter, const MapScene& scene, const MapLabels& labels) {
    painter.setRenderHint(QPainter::Antialiasing);
    const double ringRadius = scene.radius() + (scene.isRing() && scene.radius() > 4 ? 11 : 6);
    const int viewpoint = scene.indexOf(scene.model.frame().viewpoint);
    if (viewpoint >= 0) {
        QPen pen(theme().text, 1.5);
        pen.setDashPattern({2.2, 2});
        paintHighlightRing(painter, scene.position(viewpoint), ringRadius, pen);
    }
    const int current = scene.indexOf(scene.model.currentHost());
    if (current >= 0 && (!scene.isRing() || scene.focused)) {
        const double further = scene.isRing() ? scene.radius() + 16 : ringRadius;
        paintHighlightRing(painter, scene.position(current), further, QPen(theme().focus, 2));
    }
    if (current >= 0 && !labels.hasLabel(current)) {
        paintCallout(painter, scene, current);
    }
    if (scene.hovered >= 0 && scene.hovered != current && !labels.hasLabel(scene.hovered)) {
        paintCallout(painter, scene, scene.hovered);
    }
}

void paintCornerCaptions(QPainter& painter, const MapScene& scene, std::size_t omittedMessages,
                         const QString& note) {
    painter.setRenderHint(QPainter::Antialiasing);
    paintCounterCaptions(painter, scene);
    painter.setFont(fontForRole(FontRole::Small));
    painter.setPen(theme().text3);
    const QRectF foot(kCornerMargin, scene.size.height() - 34, scene.size.width() - 32, 26);
    if (omittedMessages > 0) {
        painter.drawText(foot, Qt::AlignRight | Qt::AlignBottom,
                         MapText::tr("%1 in-flight messages not shown")
                             .arg(QLocale().toString(static_cast<qlonglong>(omittedMessages))));
    }
    if (!note.isEmpty()) {
        painter.drawText(foot, Qt::AlignLeft | Qt::AlignBottom, note);
    }
}

void paintEmptyMap(QPainter& painter, const MapScene& scene) {
    painter.fillRect(QRect(QPoint(), scene.size), theme().surface);
    const auto& script = scene.model.frame().script;
    const auto count = script == nullptr ? 0 : static_cast<qlonglong>(script->cluster.nodes);
    const QString text = count > 0
                             ? MapText::tr("Creating %1 nodes\u2026").arg(QLocale().toString(count))
                             : MapText::tr("No nodes");
    painter.drawPixmap(QPoint(16, 16), iconPixmap(QStringLiteral("lab"), theme().text3, 20,
                                                  scene.devicePixelRatio));
    painter.setFont(fontForRole(FontRole::Body));
    painter.setPen(theme().text2);
    painter.drawText(QRect(46, 16, scene.size.width() - 60, 20), Qt::AlignLeft | Qt::AlignVCenter,
                     text);
}

void paintRubberBand(QPainter& painter, const QRectF& box) {
    QColor background = theme().selection;
    background.setAlphaF(0.4F);
    painter.setRenderHint(QPainter::Antialiasing, /*on=*/false);
    painter.setPen(QPen(theme().focus, 1));
    painter.setBrush(background);
    painter.drawRect(box);
}

void paintLasso(QPainter& painter, const QPolygonF& lasso, const QString& text) {
    if (lasso.size() < 2) {
        return;
    }
    QColor background = theme().errorTint;
    background.setAlphaF(0.5F);
    QPen pen(theme().error, 2);
    pen.setDashPattern({4, 3});
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(pen);
    painter.setBrush(background);
    painter.drawPolygon(lasso);
    const QFont font = fontForRole(FontRole::SmallStrong);
    const QFontMetricsF metrics(font);
    const QSizeF size(metrics.horizontalAdvance(text) + 16, metrics.height() + 8);
    const QRectF labelBox(lasso.last() + QPointF(14, -size.height() / 2), size);
    painter.setPen(QPen(theme().borderStrong, 1));
    painter.setBrush(theme().raised);
    painter.drawRoundedRect(labelBox, 5, 5);
    painter.setFont(font);
    painter.setPen(theme().text);
    painter.drawText(labelBox, Qt::AlignCenter, text);
}

}  // namespace swimscope::gui
