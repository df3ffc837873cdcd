#pragma once

#include <vector>

#include "gui/lab/map/map_scene.h"

class QPainter;

namespace swimscope::gui {

/// A ring that grows and fades around a node whose state has changed, so that an eye finds it.
class MapRipples {
public:
    /// Milliseconds of real time.
    static constexpr double kDurationMs = 400;
    /// When more change at once, nobody could follow.
    static constexpr std::size_t kMaxRipples = 60;

    /// From here on by the truth or by what `viewpoint` believes; false when that is another way of
    /// looking than before.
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
