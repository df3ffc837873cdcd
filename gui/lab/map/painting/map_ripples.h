#pragma once

#include <vector>

#include "gui/lab/map/map_scene.h"

class QPainter;

namespace swimscope::gui {

/// Animates an expanding, fading ring around each node that changes state, to draw attention to it.
class MapRipples {
public:
    /// Duration of a ripple in wall-clock milliseconds.
    static constexpr double kDurationMs = 400;
    /// Maximum number of simultaneous ripples. More would be impossible to follow.
    static constexpr std::size_t kMaxRipples = 60;

    /// Records whether the map shows the nodes' real states, and whose member list it shows
    /// otherwise. Returns false if either has changed. Nodes then look different without having
    /// changed state, and must not be animated.
    bool setViewpoint(bool showActualState, sim::HostId viewpoint);
    void add(const std::vector<int>& nodes, double wallMs);
    void clear() { m_ripples.clear(); }
    bool empty() const { return m_ripples.empty(); }
    void paint(QPainter& painter, const MapScene& scene, double wallMs);

private:
    struct Ripple {
        int node = -1;
        double begin = 0;
    };

    std::vector<Ripple> m_ripples;
    bool m_showActualState = false;
    sim::HostId m_viewpoint = sim::kNoHost;
};

}  // namespace swimscope::gui
