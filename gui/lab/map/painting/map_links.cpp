#include "gui/lab/map/painting/map_links.h"

#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <array>
#include <cmath>

#include "gui/lab/map/painting/map_messages.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

/// Maximum number of cut links to draw. More would hide the nodes, so above this limit only their
/// count is shown in the corner.
constexpr std::size_t kMaxDrawnCuts = 120;
constexpr double kCrossPosition = 0.5;
/// Position of the marker on a link that is blocked in one direction, as a fraction of the path.
/// The marker is close to the node that no longer receives packets.
constexpr double kOneWayPosition = 0.8;
constexpr double kArm = 4;

void paintCutLink(QPainter& painter, const MessagePath& chord, bool oneWay) {
    QPen pen(theme().error, 1.4);
    pen.setDashPattern({4, 4});
    QPainterPath path(chord.from);
    path.quadTo(chord.control, chord.to);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(pen);
    painter.drawPath(path);
    const double fraction = oneWay ? kOneWayPosition : kCrossPosition;
    const double angle = chord.angleAt(fraction);
    const QPointF along(std::cos(angle), std::sin(angle));
    const QPointF across(-along.y(), along.x());
    const QPointF at = chord.at(fraction);
    painter.setPen(QPen(theme().surface, 6, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(at - across * kArm, at + across * kArm);
    painter.setPen(QPen(theme().error, 2, Qt::SolidLine, Qt::RoundCap));
    if (oneWay) {
        // Draw an arrowhead that stops at a bar.
        painter.drawLine(at - across * (kArm + 2), at + across * (kArm + 2));
        painter.drawLine(at - along * 3, at - along * 9 + across * kArm);
        painter.drawLine(at - along * 3, at - along * 9 - across * kArm);
        return;
    }
    painter.drawLine(at - (along + across) * kArm, at + (along + across) * kArm);
    painter.drawLine(at - (along - across) * kArm, at + (along - across) * kArm);
}

QColor groupColor(std::uint32_t side) {
    const std::array colors{theme().info, theme().suspectFill, theme().disputedFill,
                            theme().aliveFill};
    QColor background = colors[side % colors.size()];
    background.setAlphaF(0.16F);
    return background;
}

}  // namespace

void paintPartitionGroups(QPainter& painter, const MapScene& scene) {
    const auto& sides = scene.model.frame().links->groups;
    if (sides.empty() || !scene.isRing()) {
        return;
    }
    const double radius =
        std::min(scene.radius() + 12, std::max(scene.radius() + 3, scene.pitch() / 2));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    for (int node = 0; node < scene.count(); ++node) {
        const auto index = static_cast<std::size_t>(node);
        painter.setBrush(groupColor(index < sides.size() ? sides[index] : 0));
        painter.drawEllipse(scene.position(node), radius, radius);
    }
}

void paintCutLinks(QPainter& painter, const MapScene& scene) {
    const sim::LabLinks& links = *scene.model.frame().links;
    if (links.cutCount == 0 || links.cutCount > kMaxDrawnCuts) {
        return;
    }
    painter.setRenderHint(QPainter::Antialiasing);
    for (const sim::LabLinks::Cut& cut : links.cuts) {
        const int from = scene.indexOf(cut.from);
        const int to = scene.indexOf(cut.to);
        if (from >= 0 && to >= 0) {
            paintCutLink(painter, makeMessagePath(scene, from, to), cut.oneWay);
        }
    }
}

}  // namespace swimscope::gui
