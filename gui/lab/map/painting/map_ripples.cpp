#include "gui/lab/map/painting/map_ripples.h"

#include <QPainter>
#include <algorithm>

#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

namespace {

constexpr double kGrowth = 8;

QColor rippleColor(NodeStyle::Shape shape) {
    const StateColors colors = stateColors(shape);
    const bool hollow = shape == NodeStyle::Shape::Left || shape == NodeStyle::Shape::Unknown;
    return hollow ? colors.outline : colors.fill;
}

}  // namespace

bool MapRipples::setViewpoint(bool showActualState, sim::HostId viewpoint) {
    const bool same = showActualState == m_showActualState && viewpoint == m_viewpoint;
    m_showActualState = showActualState;
    m_viewpoint = viewpoint;
    return same;
}

void MapRipples::add(const std::vector<int>& nodes, double wallMs) {
    for (const int node : nodes) {
        if (m_ripples.size() < kMaxRipples) {
            m_ripples.push_back({node, wallMs});
        }
    }
}

void MapRipples::paint(QPainter& painter, const MapScene& scene, double wallMs) {
    m_ripples.erase(std::remove_if(m_ripples.begin(), m_ripples.end(),
                                   [&](const Ripple& ripple) {
                                       return wallMs >= ripple.begin + kDurationMs ||
                                              ripple.node >= scene.count();
                                   }),
                    m_ripples.end());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    for (const Ripple& ripple : m_ripples) {
        const double progress = std::clamp((wallMs - ripple.begin) / kDurationMs, 0.0, 1.0);
        const double eased = 1 - (1 - progress) * (1 - progress);
        QColor color = rippleColor(scene.nodeStyle(ripple.node).shape);
        color.setAlphaF(static_cast<float>(1 - progress));
        const double radius = scene.radius() + 2 + kGrowth * eased;
        painter.setPen(QPen(color, 2));
        painter.drawEllipse(scene.position(ripple.node), radius, radius);
    }
}

}  // namespace swimscope::gui
