#include "gui/lab/map/painting/key_badges.h"

#include <QFontMetricsF>
#include <algorithm>
#include <cmath>

#include "gui/lab/map/map_text.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

enum class BadgeDetail { None, PrimaryOnly, All };

double badgeSize() {
    return std::round(QFontMetricsF(fontForRole(FontRole::TinyStrong)).capHeight()) + 4;
}
/// Returns the distance between the centers of adjacent badges. A badge is a numbered icon beside a
/// node that represents one of its gossip keys.
double badgeSpacing() {
    return badgeSize() + 1;
}

/// Returns the distance from a node's center to the first badge that shows one of its gossip keys.
/// If there is enough space, the badge lies outside the rings that mark a selected node.
double firstBadgeOffset(const MapScene& scene) {
    const double gap = scene.isRing() ? std::clamp(scene.pitch() / 4, 8.0, 18.0) : 3;
    return scene.radius() + gap + badgeSize() / 2;
}

/// Returns true if `badges` gossip key icons fit beside each node. In a ring layout, the icons
/// extend toward the center, where there is less space between neighboring nodes. In a grid, they
/// extend to the right.
bool canFitBadges(const MapScene& scene, std::size_t badges) {
    const double last = firstBadgeOffset(scene) + static_cast<double>(badges - 1) * badgeSpacing();
    if (!scene.isRing()) {
        return scene.pitch() >= last + badgeSpacing() / 2 + scene.radius();
    }
    const double inner = scene.layout.ringRadius() * scene.view.scale() - last;
    return scene.count() == 1 || 2 * inner * std::sin(M_PI / scene.count()) >= badgeSpacing();
}

BadgeDetail chooseBadgeDetail(const MapScene& scene) {
    if (!canFitBadges(scene, 1) || !hasMultipleKeys(scene.model.frame())) {
        return BadgeDetail::None;
    }
    std::size_t maximum = 1;
    for (const sim::LabNode& node : scene.model.frame().nodes) {
        maximum = std::max(maximum, node.keys.installed.size());
    }
    return canFitBadges(scene, maximum) ? BadgeDetail::All : BadgeDetail::PrimaryOnly;
}

void paintBadge(QPainter& painter, const QPointF& center, const QString& number, bool isPrimary) {
    const QFont font = fontForRole(FontRole::TinyStrong);
    const double h = badgeSize();
    const double w = std::max(h, QFontMetricsF(font).horizontalAdvance(number) + 4);
    const QRectF box(center - QPointF(w, h) / 2, QSizeF(w, h));
    painter.setPen(QPen(isPrimary ? theme().text : theme().control, 1));
    painter.setBrush(isPrimary ? theme().text : theme().surface);
    painter.drawRoundedRect(box, h / 2, h / 2);
    painter.setFont(font);
    painter.setPen(isPrimary ? theme().surface : theme().text2);
    painter.drawText(box, Qt::AlignCenter, number);
}

void paintNodeBadges(QPainter& painter, const MapScene& scene, int node, BadgeDetail detail) {
    const sim::LabKeys& keys = scene.node(node).keys;
    QPointF direction(1, 0);
    if (const QPointF in = scene.layout.center() - scene.layout.position(node);
        scene.isRing() && scene.count() > 1) {
        direction = in / std::hypot(in.x(), in.y());
    }
    QPointF pos = scene.position(node) + direction * firstBadgeOffset(scene);
    for (const std::uint32_t key : keys.installed) {
        const bool isPrimary = key == keys.primary;
        if (isPrimary || detail == BadgeDetail::All) {
            paintBadge(painter, pos, QString::number(key), isPrimary);
            pos += direction * badgeSpacing();
        }
    }
}

}  // namespace

bool hasMultipleKeys(const sim::LabFrame& frame) {
    return std::any_of(frame.nodes.begin(), frame.nodes.end(), [](const sim::LabNode& node) {
        return !node.keys.installed.empty() && node.keys.installed.back() > 1;
    });
}

void paintKeyBadges(QPainter& painter, const MapScene& scene) {
    const BadgeDetail detail = chooseBadgeDetail(scene);
    if (detail == BadgeDetail::None) {
        return;
    }
    painter.setRenderHint(QPainter::Antialiasing);
    for (int node = 0; node < scene.count(); ++node) {
        if (!scene.node(node).keys.installed.empty()) {
            paintNodeBadges(painter, scene, node, detail);
        }
    }
}

double paintKeyLegend(QPainter& painter, const MapScene& scene, const QPointF& corner) {
    const BadgeDetail detail = chooseBadgeDetail(scene);
    double top = corner.y();
    const auto line = [&](bool isPrimary, const QString& text) {
        const double h =
            std::max(badgeSize(), QFontMetricsF(fontForRole(FontRole::Small)).height());
        paintBadge(painter, QPointF(corner.x() + 4, top + h / 2), QStringLiteral("n"), isPrimary);
        painter.setFont(fontForRole(FontRole::Small));
        painter.setPen(theme().text2);
        painter.drawText(QRectF(corner.x() + 16, top, scene.size.width(), h),
                         Qt::AlignLeft | Qt::AlignVCenter, text);
        top += h + 4;
    };
    if (detail != BadgeDetail::None) {
        line(/*isPrimary=*/true, MapText::tr("primary key"));
    }
    if (detail == BadgeDetail::All) {
        line(/*isPrimary=*/false, MapText::tr("decrypt-only key"));
    }
    return top;
}

}  // namespace swimscope::gui
