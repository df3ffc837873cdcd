#include "gui/lab/map/map_scene.h"

#include <algorithm>

namespace swimscope::gui {

namespace {

constexpr double kMaxRingNodeRadius = 18;
constexpr double kMaxGridNodeRadius = 14;
/// Minimum node spacing at which a name fits below a node in a grid.
constexpr double kMinLabeledPitch = 68;

NodeStyle::Shape shapeForActualState(sim::HostStatus actual) {
    switch (actual) {
        case sim::HostStatus::NotStarted:
            return NodeStyle::Shape::Unknown;
        case sim::HostStatus::Killed:
            return NodeStyle::Shape::Dead;
        case sim::HostStatus::Left:
            return NodeStyle::Shape::Left;
        case sim::HostStatus::Running:
        case sim::HostStatus::Paused:
        case sim::HostStatus::Slow:
        case sim::HostStatus::Isolated:
            break;
    }
    return NodeStyle::Shape::Alive;
}

/// Returns the overlay that shows the fault injected into a node, such as being paused. The node's
/// shape shows the state in the displayed member list, which may not reflect the fault yet. Only
/// nodes drawn as alive get an overlay, because every other shape already indicates a problem.
NodeStyle::Mark markForActualState(sim::HostStatus actual, NodeStyle::Shape shape) {
    if (shape != NodeStyle::Shape::Alive) {
        return NodeStyle::Mark::None;
    }
    switch (actual) {
        case sim::HostStatus::Paused:
            return NodeStyle::Mark::Paused;
        case sim::HostStatus::Isolated:
            return NodeStyle::Mark::CutOff;
        case sim::HostStatus::Slow:
            return NodeStyle::Mark::Slow;
        case sim::HostStatus::Killed:
        case sim::HostStatus::Left:
            // The node's process has stopped, but the displayed member list still shows it as
            // alive.
            return NodeStyle::Mark::Gone;
        case sim::HostStatus::NotStarted:
        case sim::HostStatus::Running:
            break;
    }
    return NodeStyle::Mark::None;
}

}  // namespace

std::uint16_t NodeStyle::key() const {
    const unsigned bits = static_cast<unsigned>(shape) | static_cast<unsigned>(mark) << 3 |
                          static_cast<unsigned>(suspicionDot) << 6 | (selected ? 1U << 8 : 0U) |
                          (isExternal ? 1U << 9 : 0U);
    return static_cast<std::uint16_t>(bits);
}

void SuspicionTally::update(const sim::LabFrame& frame, sim::HostId subject) {
    if (frame.reportedStates == m_reportedStates && subject == m_subject &&
        m_dots.size() == frame.nodes.size()) {
        return;
    }
    m_reportedStates = frame.reportedStates;
    m_subject = subject;
    m_dots.assign(frame.nodes.size(), NodeStyle::SuspicionDot::None);
    m_suspectCount = 0;
    m_deadCount = 0;
    if (m_reportedStates == nullptr || subject == sim::kNoHost) {
        return;
    }
    for (const sim::LabReportedState& report : *m_reportedStates) {
        const bool counts = report.subject == subject && report.observer != sim::kNoHost &&
                            report.observer <= m_dots.size();
        const bool suspect = report.state == swim::State::Suspect;
        if (!counts || (!suspect && report.state != swim::State::Dead)) {
            continue;
        }
        m_dots[report.observer - 1] =
            suspect ? NodeStyle::SuspicionDot::Suspect : NodeStyle::SuspicionDot::Dead;
        ++(suspect ? m_suspectCount : m_deadCount);
    }
}

double MapScene::radius() const {
    const double scaledRadius = layout.radius() * view.scale();
    return isRing() ? std::clamp(scaledRadius, 1.5, std::max(layout.radius(), kMaxRingNodeRadius))
                    : std::clamp(scaledRadius, 1.0, kMaxGridNodeRadius);
}

bool MapScene::showsAllLabels() const {
    return isRing() ? count() <= MapLayout::kMaxLabeledNodes || pitch() > 2 * kMinLabeledPitch / 3
                    : pitch() >= kMinLabeledPitch;
}

int MapScene::indexOf(sim::HostId host) const {
    const bool isValid = host != sim::kNoHost && static_cast<int>(host) <= count();
    return isValid ? static_cast<int>(host) - 1 : -1;
}

const sim::LabDissemination* MapScene::trackedGossip() const {
    const auto& gossip = model.frame().dissemination;
    const bool spreads = gossip != nullptr && !gossip->searchProgress && !gossip->notFound &&
                         !gossip->finished && gossip->members > 0;
    return spreads ? gossip.get() : nullptr;
}

int MapScene::nodeAt(const QPointF& pixel) const {
    const double slack = 3 / std::max(view.scale(), 0.1);
    return layout.nodeAt(view.toLayout(pixel), slack);
}

QRect MapScene::nodeRect(int index) const {
    const double half = std::max(radius(), 2.0);
    const QPointF at = position(index);
    return QRectF(at - QPointF(half, half), QSizeF(2 * half, 2 * half)).toAlignedRect();
}

NodeStyle MapScene::nodeStyle(int index) const {
    const sim::LabNode& labNode = node(index);
    NodeStyle style;
    style.shape =
        showActualState ? shapeForActualState(labNode.truth) : model.displayState(labNode);
    style.mark = markForActualState(labNode.truth, style.shape);
    style.suspicionDot = tally.dotAt(static_cast<std::size_t>(index));
    style.isExternal = labNode.external;
    style.actualState = labNode.truth;
    return style;
}

std::vector<NodeStyle> MapScene::nodeStyles() const {
    std::vector<NodeStyle> all(static_cast<std::size_t>(count()));
    for (int i = 0; i < count(); ++i) {
        all[static_cast<std::size_t>(i)] = nodeStyle(i);
    }
    for (const sim::HostId host : model.selection()) {
        if (const int i = indexOf(host); i >= 0) {
            all[static_cast<std::size_t>(i)].selected = true;
        }
    }
    return all;
}

const sim::LabSuspicion* visibleSuspicion(const MapScene& scene, int index) {
    const sim::LabNode& node = scene.node(index);
    const bool suspected = node.reportedState == swim::State::Suspect || node.stateCounts[1] > 0;
    return node.suspicion && suspected && node.suspicion->deadline > scene.model.frame().now
               ? &*node.suspicion
               : nullptr;
}

}  // namespace swimscope::gui
