#include "gui/lab/map/painting/map_labels.h"

#include <QFontMetricsF>
#include <QPainter>
#include <algorithm>
#include <cmath>

#include "gui/lab/map/map_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

constexpr int kMaxLabels = 400;
constexpr double kMaxNameWidth = 150;
constexpr double kGap = 9;
/// Distance between a node and its label, large enough to clear the disc drawn around a selected
/// node.
constexpr double kRingedGap = 19;

struct NodeLabelText {
    QString name;
    QString note;
    bool countdown = false;
};

NodeLabelText makeLabelText(const MapScene& scene, int node) {
    NodeLabelText label;
    label.name = scene.model.nodeName(scene.hostAt(node));
    label.note = MapText::formatCountdown(scene, node);
    label.countdown = !label.note.isEmpty();
    if (!label.countdown) {
        label.note = MapText::nodeSubtitle(scene, node);
    }
    return label;
}

/// Returns the priority of a node's label. Lower values are placed first.
int labelPriority(const MapScene& scene, int node, const NodeStyle& style) {
    if (scene.hostAt(node) == scene.model.currentHost() || node == scene.hovered) {
        return 0;
    }
    if (scene.hostAt(node) == scene.model.frame().viewpoint) {
        return 1;
    }
    if (style.selected || style.shape == NodeStyle::Shape::Suspect) {
        return 2;
    }
    return style.hasLowLabelPriority() ? 4 : 3;
}

QFont nameFont(const MapScene& scene, int node) {
    const bool strong = scene.hostAt(node) == scene.model.currentHost() ||
                        scene.hostAt(node) == scene.model.frame().viewpoint;
    return fontForRole(strong ? FontRole::SmallStrong : FontRole::Small);
}

/// Measures the text itself rather than using the font height, because Chinese glyphs come from a
/// taller fallback font.
QSizeF measureLabel(const QString& label, const QFont& font) {
    return QFontMetricsF(font).size(Qt::TextSingleLine, label);
}

QSizeF measureLabel(const MapScene& scene, int node, bool inOneLine) {
    const NodeLabelText label = makeLabelText(scene, node);
    const QSizeF name = measureLabel(label.name, nameFont(scene, node))
                            .boundedTo(QSizeF(kMaxNameWidth, QWIDGETSIZE_MAX));
    if (label.note.isEmpty()) {
        return {name.width() + 2, name.height()};
    }
    const QSizeF note = measureLabel(label.note, fontForRole(FontRole::Tiny));
    return inOneLine
               ? QSizeF(name.width() + note.width() + 8, std::max(name.height(), note.height()))
               : QSizeF(std::max(name.width(), note.width()) + 2, name.height() + note.height());
}

/// Returns the box for a node's label just outside the ring. The box is moved outward according to
/// its size, so that it does not overlap the node.
QRectF boxBesideRing(const MapScene& scene, int node, const QSizeF& size) {
    const QPointF center = scene.view.toView(scene.layout.center());
    const QPointF at = scene.position(node);
    const double length = std::max(1.0, std::hypot(at.x() - center.x(), at.y() - center.y()));
    const QPointF out = (at - center) / length;
    const bool ringed = scene.hostAt(node) == scene.model.currentHost() ||
                        scene.hostAt(node) == scene.model.frame().viewpoint ||
                        visibleSuspicion(scene, node) != nullptr;
    const double offset = scene.radius() + (ringed ? kRingedGap : kGap) +
                          std::abs(out.x()) * size.width() / 2 +
                          std::abs(out.y()) * size.height() / 2;
    const QPointF middle = at + out * offset;
    return {middle - QPointF(size.width(), size.height()) / 2, size};
}

QRectF boxBelowNode(const MapScene& scene, int node, const QSizeF& size) {
    const QPointF at = scene.position(node);
    return {QPointF(at.x() - size.width() / 2, at.y() + scene.radius() + 3), size};
}

Qt::Alignment labelAlignment(const MapScene& scene, int node) {
    const double away = scene.layout.position(node).x() - scene.layout.center().x();
    if (!scene.isRing() || std::abs(away) < scene.layout.ringRadius() * 0.3) {
        return Qt::AlignHCenter;
    }
    return away > 0 ? Qt::AlignLeft : Qt::AlignRight;
}

void paintLabelText(QPainter& painter, const MapScene& scene, int node, const QRectF& box,
                    Qt::Alignment side, bool inOneLine) {
    const NodeLabelText label = makeLabelText(scene, node);
    const bool strong = scene.hostAt(node) == scene.model.currentHost() ||
                        scene.hostAt(node) == scene.model.frame().viewpoint;
    const QFont font = nameFont(scene, node);
    const QString name = elideMiddle(label.name, font, static_cast<int>(kMaxNameWidth));
    const QColor noteColor = label.countdown ? theme().suspectText : theme().text2;
    painter.setFont(font);
    painter.setPen(strong || label.countdown ? theme().text : theme().text2);
    if (inOneLine && side == Qt::AlignRight) {
        painter.drawText(box, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, name);
        painter.setFont(fontForRole(FontRole::Tiny));
        painter.setPen(noteColor);
        painter.drawText(box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, label.note);
        return;
    }
    if (inOneLine) {
        painter.drawText(box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, name);
        painter.setFont(fontForRole(FontRole::Tiny));
        painter.setPen(noteColor);
        painter.drawText(box, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, label.note);
        return;
    }
    const auto flags = static_cast<int>(side | Qt::AlignTop | Qt::TextSingleLine);
    painter.drawText(box, flags, name);
    painter.setFont(fontForRole(FontRole::Tiny));
    painter.setPen(noteColor);
    painter.drawText(box.adjusted(0, measureLabel(label.name, font).height(), 0, 0), flags,
                     label.note);
}

}  // namespace

void MapLabels::layOut(const MapScene& scene, const std::vector<NodeStyle>& styles) {
    m_placed.clear();
    const bool all = scene.showsAllLabels();
    const double line = QFontMetricsF(fontForRole(FontRole::Small)).height();
    m_inOneLine =
        scene.isRing() && scene.count() > 12 &&
        2 * M_PI * scene.layout.ringRadius() * scene.view.scale() / scene.count() < 2.1 * line;
    const QRectF viewport(QPointF(), QSizeF(scene.size));
    std::vector<std::pair<int, int>> candidates;
    for (int node = 0; node < scene.count(); ++node) {
        const NodeStyle& style = styles[static_cast<std::size_t>(node)];
        const int rank = labelPriority(scene, node, style);
        if ((all || (scene.isRing() && rank < 4)) && viewport.contains(scene.position(node))) {
            candidates.emplace_back(rank, node);
        }
    }
    std::sort(candidates.begin(), candidates.end());
    for (const auto& [rank, node] : candidates) {
        if (static_cast<int>(m_placed.size()) >= kMaxLabels) {
            break;
        }
        const QSizeF size = measureLabel(scene, node, m_inOneLine);
        const QRectF box =
            scene.isRing() ? boxBesideRing(scene, node, size) : boxBelowNode(scene, node, size);
        if (!overlapsExisting(box)) {
            m_placed.push_back({node, box, visibleSuspicion(scene, node) != nullptr});
        }
    }
}

bool MapLabels::overlapsExisting(const QRectF& box) const {
    const QRectF core = box.adjusted(1, 2, -1, -2);
    return std::any_of(m_placed.begin(), m_placed.end(),
                       [&](const PlacedLabel& other) { return other.box.intersects(core); });
}

bool MapLabels::hasLabel(int node) const {
    return std::any_of(m_placed.begin(), m_placed.end(),
                       [&](const PlacedLabel& placed) { return placed.node == node; });
}

void MapLabels::paintLabel(QPainter& painter, const MapScene& scene,
                           const PlacedLabel& placed) const {
    paintLabelText(painter, scene, placed.node, placed.box, labelAlignment(scene, placed.node),
                   m_inOneLine);
}

void MapLabels::paintStatic(QPainter& painter, const MapScene& scene) const {
    for (const PlacedLabel& placed : m_placed) {
        if (!placed.isDynamic) {
            paintLabel(painter, scene, placed);
        }
    }
}

void MapLabels::paintDynamic(QPainter& painter, const MapScene& scene) const {
    for (const PlacedLabel& placed : m_placed) {
        if (placed.isDynamic) {
            paintLabel(painter, scene, placed);
        }
    }
}

void paintCallout(QPainter& painter, const MapScene& scene, int node) {
    const QSizeF size = measureLabel(scene, node, /*inOneLine=*/false);
    const QRectF area(QPointF(), QSizeF(scene.size));
    const double offset = std::max(scene.radius(), 8.0) + 6;
    const QPointF at = scene.position(node);
    QRectF callout(at.x() + offset, at.y() - size.height() / 2 - 3, size.width() + 14,
                   size.height() + 6);
    if (callout.right() > area.right() - 4) {
        callout.moveRight(at.x() - offset);
    }
    callout.moveTop(
        std::clamp(callout.top(), 4.0, std::max(4.0, area.bottom() - callout.height() - 4)));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(theme().borderStrong, 1));
    painter.setBrush(theme().raised);
    painter.drawRoundedRect(callout, 5, 5);
    paintLabelText(painter, scene, node, callout.adjusted(7, 3, -7, -3), Qt::AlignLeft,
                   /*inOneLine=*/false);
}

}  // namespace swimscope::gui
